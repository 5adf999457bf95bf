// Also `acl export` and `acl import`.
#include "models/access/acl_csv.h"

#include "models/access/access_reads.h"
#include "models/access/alter_acls.h"
#include "models/access/broker_security.h"
#include "models/access/engine_acls.h"
#include "models/access/text.h"
#include "models/base/csv.h"
#include "models/operations/operation.h"

#include <set>

namespace models::access {

using namespace Qt::StringLiterals;
using client::AclOperation;
using client::AclPattern;
using client::AclPermission;
using client::AclResource;
using client::AclRule;

namespace {

enum class AclColumn { Principal, ResourceType, PatternType, ResourceName, Operation, PermissionType, Host };

/// In the order of AclColumn.
QStringList aclColumnTitles() {
    return {u"Principal"_s, u"ResourceType"_s,   u"PatternType"_s, u"ResourceName"_s,
            u"Operation"_s, u"PermissionType"_s, u"Host"_s};
}

/// "Transactional ID" and "TRANSACTIONAL_ID" both become "transactionalid".
QString lettersOf(QString text) {
    return text.removeIf([](QChar c) { return !c.isLetter(); }).toLower();
}

std::optional<AclColumn> aclColumnNamed(const QString& title) {
    static const auto columns = [] {
        using enum AclColumn;
        QHash<QString, AclColumn> all{{u"kafkaprincipal"_s, Principal}, {u"resource"_s, ResourceType},
                                      {u"pattern"_s, PatternType},      {u"resourcepatterntype"_s, PatternType},
                                      {u"name"_s, ResourceName},        {u"permission"_s, PermissionType}};
        for (const auto& each : aclColumnTitles())
            all.insert(lettersOf(each), static_cast<AclColumn>(aclColumnTitles().indexOf(each)));
        return all;
    }();
    const auto found = columns.constFind(lettersOf(title));
    return found == columns.cend() ? std::nullopt : std::optional(*found);
}

std::unexpected<Error> badAclRow(int row, const QString& why) {
    return fail(ErrorCode::Invalid, Text::tr("import ACLs"), Text::tr("in row %1, %2").arg(QString::number(row), why));
}

/// The rows below the one that names the columns.
struct AclTable {
    QStringList titles;
    QMap<AclColumn, qsizetype> places;
    QList<TableRow> rows;
    int headerRow = 0;
};

/// Returns nothing if no row names a principal's and an operation's column when it is split at this separator.
std::optional<AclTable> aclTableIn(std::string_view text, char separator) {
    AclTable table;
    while (!text.empty() &&
           !(table.places.contains(AclColumn::Principal) && table.places.contains(AclColumn::Operation))) {
        table = {takeRow(text, separator).cells, {}, {}, table.headerRow + 1};
        for (qsizetype i = 0; i < table.titles.size(); ++i)
            if (const auto column = aclColumnNamed(table.titles[i]))
                table.places.insert(*column, i);
    }
    if (!table.places.contains(AclColumn::Principal) || !table.places.contains(AclColumn::Operation))
        return std::nullopt;
    while (!text.empty())
        table.rows.append(takeRow(text, separator));
    return table;
}

/// No column has a default, because one with a misspelled title would then widen every ACL.
Result<void> checkAclColumns(const AclTable& table) {
    const QStringList titles = aclColumnTitles();
    for (qsizetype i = 0; i < titles.size(); ++i) {
        const auto count = std::ranges::count(table.titles, static_cast<AclColumn>(i), aclColumnNamed);
        if (count != 1)
            return badAclRow(table.headerRow, (count == 0 ? Text::tr("the column %1 is missing")
                                                          : Text::tr("several columns stand for %1"))
                                                  .arg(titles[i]));
    }
    return {};
}

class AclRowReader {
public:
    AclRowReader(const AclTable& table, const TableRow& row, int number)
        : m_table(table)
        , m_row(row)
        , m_number(number) {}

    [[nodiscard]] Result<AclRule> rule() const {
        if (m_row.badQuotes)
            return badAclRow(m_number, Text::tr("a quote is not closed, or text follows it"));
        if (!m_row.cells.mid(m_table.titles.size()).join(QString()).trimmed().isEmpty())
            return badAclRow(m_number, Text::tr("there are more cells than columns; put quotes around a name that "
                                                "contains the separator"));
        namespace security = broker::security;
        return AclRule{
            TRY(choice<security::ResourceType>(AclColumn::ResourceType, AclResource::Topic, AclResource::User)),
            cell(AclColumn::ResourceName),
            TRY(choice<security::PatternType>(AclColumn::PatternType, AclPattern::Literal, AclPattern::Prefixed)),
            cell(AclColumn::Principal),
            cell(AclColumn::Host),
            TRY(choice<security::Operation>(AclColumn::Operation, AclOperation::All, AclOperation::TwoPhaseCommit)),
            TRY(choice<security::Permission>(AclColumn::PermissionType, AclPermission::Deny, AclPermission::Allow))};
    }

private:
    [[nodiscard]] QString cell(AclColumn column) const {
        const QString text = m_row.cells.value(m_table.places.value(column));
        return hasSpreadsheetMark(text.trimmed()) ? text.sliced(text.indexOf(u'\'') + 1) : text;
    }

    /// The value from `first` to `last` that the cell names with Kafka's word.
    template <class InEngine, class Value>
    [[nodiscard]] Result<Value> choice(AclColumn column, Value first, Value last) const {
        const QString written = lettersOf(cell(column));
        QStringList words;
        for (int value = static_cast<int>(first); value <= static_cast<int>(last); ++value) {
            words.append(QString::fromUtf8(broker::security::toString(static_cast<InEngine>(value))));
            if (lettersOf(words.last()) == written)
                return static_cast<Value>(value);
        }
        return badAclRow(m_number, Text::tr("%1 is “%2”, but must be one of %3")
                                       .arg(aclColumnTitles().at(static_cast<int>(column)), shown(cell(column)),
                                            words.join(u", "_s)));
    }

    const AclTable& m_table;
    const TableRow& m_row;
    int m_number;
};

Result<QList<AclRow>> aclRowsOf(const AclTable& table) {
    TRY(checkAclColumns(table));
    QList<AclRow> all;
    int number = table.headerRow;
    for (const auto& row : table.rows) {
        ++number;
        if (!row.filler && row.cells != table.titles) // Files that were joined repeat their header.
            all.append({TRY(AclRowReader(table, row, number).rule()), number});
    }
    return all;
}

Result<operations::Answer> exportAcls(const operations::Arguments&, operations::Context& context) {
    const auto rules = readAcls(context);
    if (!rules && !hasNoAuthorizer(rules))
        return std::unexpected(rules.error());
    const QString text = aclsAsCsv(rules.value_or(QList<AclRule>()));
    operations::Section section{
        u"acls"_s, Text::tr("ACLs"), {{{u"text"_s, Text::tr("Text")}}, {{u"acls"_s, {{text}}}}}};
    section.isRecord = true;
    return operations::Answer{{section}, rules ? QStringList() : QStringList{noAuthorizerNote()}};
}

Result<operations::Change> makeImportAcls(const operations::Arguments& arguments, operations::Context& context) {
    const QString csv = TRY(arguments.fileText(u"file"_s));
    auto rows = TRY(aclsInCsv(csv));
    if (rows.isEmpty())
        return fail(ErrorCode::Invalid, Text::tr("import ACLs"), Text::tr("the file has no ACLs"));
    QList<AclRule> written;
    std::ranges::transform(rows, std::back_inserter(written), &AclRow::rule);
    const auto stored = TRY(readAcls(context, written));
    const std::set<AclRule> existing(stored.begin(), stored.end());
    const AclDialect dialect = TRY(readAclDialect(context, written));
    AlterAcls change;
    for (auto& [rule, row] : rows) {
        if (existing.contains(rule))
            continue;
        rule.principal = principalOf(rule.principal);
        rule.name = rule.name.trimmed();
        rule.host = rule.host.trimmed();
        // The file may be an export, so a correction would give access which nobody had.
        if (const QString why = whyIneffective(rule, dialect); !why.isEmpty())
            return badAclRow(row, why);
        change.add.append(rule);
    }
    if (change.add.isEmpty())
        return fail(ErrorCode::NothingToDo, Text::tr("import ACLs"), Text::tr("all these ACLs already exist"));
    return change;
}

} // namespace

QString aclsAsCsv(const QList<AclRule>& rules) {
    const auto word = [](auto value) { return SpreadsheetCell{QString::fromUtf8(broker::security::toString(value))}; };
    QString text = spreadsheetTitles(aclColumnTitles()) + u'\n';
    for (const auto& rule : rules) {
        const auto acl = forEngine(rule);
        text += spreadsheetLine({{rule.principal},
                                 word(acl.resourceType),
                                 word(acl.patternType),
                                 {rule.name},
                                 word(acl.operation),
                                 word(acl.permission),
                                 {rule.host}}) +
                u'\n';
    }
    return text;
}

Result<QList<AclRow>> aclsInCsv(const QString& text) {
    const std::string bytes = (text.contains(u'\n') ? text : QString(text).replace(u'\r', u'\n')).toStdString();
    for (const char separator : kTableSeparators)
        if (const auto table = aclTableIn(bytes, separator))
            return aclRowsOf(*table);
    return fail(ErrorCode::Invalid, Text::tr("import ACLs"),
                Text::tr("no row names the columns %1").arg(aclColumnTitles().join(u", "_s)));
}

void declareAclCsv(operations::Registry& registry) {
    registry.add({
        .id = u"acl export"_s,
        .title = Text::tr("Print all ACLs as CSV"),
        .description = Text::tr("Each row is one ACL. samsa acl import reads such a file."),
        .examples = {{}},
        .query = exportAcls,
    });
    registry.add({
        .id = u"acl import"_s,
        .title = Text::tr("Add ACLs from a CSV file"),
        .description = Text::tr("It adds the ACLs that the cluster lacks, and deletes none."),
        .parameters = {{.name = u"file"_s,
                        .type = operations::Parameter::Type::File,
                        .help = Text::tr("A table with the columns %1.").arg(aclColumnTitles().join(u", "_s)),
                        .positional = true,
                        .required = true,
                        .label = Text::tr("File")},
                       operations::encodingParameter()},
        .examples = {{u"acls.csv"_s}},
        .change = makeImportAcls,
    });
}

} // namespace models::access
