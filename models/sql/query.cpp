#include "models/sql/query.h"

#include "models/changes/cluster_reads.h"
#include "models/sql/cluster_tables.h"
#include "models/sql/functions.h"
#include "models/sql/text.h"
#include "models/sql/topic_tables.h"

#include <QRegularExpression>

namespace models::sql {
namespace {

using namespace Qt::StringLiterals;

constexpr int kTextBytesMax = 128 << 20;

/// These act while a statement is prepared, or count as reading. sqlite3_stmt_readonly() tells the other writes.
std::unexpected<Error> notAQuery() {
    return fail(ErrorCode::Invalid, {}, Text::tr("a query can only read. Begin it with SELECT or WITH"));
}

bool mentions(const QString& sql, const QString& name) {
    return sql.contains(QRegularExpression(u"(?<![\\w.'-])%1(?![\\w'-])"_s.arg(QRegularExpression::escape(name))));
}

} // namespace

struct Query::Private {
    Reads reads;
    TopicTables tables{reads};
    Connection connection = {};
    Statement statement = {};
    QStringList added = {}; ///< The tables that the query has asked for.
    qsizetype errorPosition = -1;
    JsonFields json = {};

    Private(operations::Context& context, Options options)
        : reads(context, std::move(options)) {}

    /// SQLite says which table it lacks, so nothing here has to understand the query.
    Result<void> addTable(const QString& sql, const QString& name) {
        if (added.contains(name))
            return fail(ErrorCode::Invalid, {},
                        Text::tr("write the name of the topic in double quotes: %1").arg(quotedName(name)));
        added.append(name);
        QStringList topics;
        for (const auto& topic : TRY(changes::metadataOf(reads.context)).topics)
            topics.append(topic.name);
        if (name.compare(u"latest", Qt::CaseInsensitive) == 0 &&
            (!topics.contains(name) || sql.contains(QRegularExpression(name + u"\\s*\\("_s)))) {
            static const QRegularExpression call(uR"(latest\s*\(\s*(?:'([^']*)'|[:@$](\w+)))"_s,
                                                 QRegularExpression::CaseInsensitiveOption);
            QStringList named;
            for (const auto& match : call.globalMatch(sql))
                named.append(reads.options.parameters.value(match.captured(2), match.captured(1)));
            named.removeIf([&topics](const QString& each) { return !topics.contains(each); });
            return tables.addLatest(connection, named);
        }
        QStringList alike = topics;
        alike.removeIf([&name](const QString& topic) { return topic.compare(name, Qt::CaseInsensitive) != 0; });
        const auto spelled =
            std::ranges::count_if(alike, [&sql](const QString& topic) { return mentions(sql, topic); });
        if (alike.size() > 1 && (spelled > 1 || !alike.contains(name)))
            return fail(ErrorCode::Invalid, {},
                        Text::tr("SQL ignores case, so it cannot tell the topics %1 apart. Name only one of them")
                            .arg(alike.join(u", ")));
        if (!alike.isEmpty())
            return tables.addTopic(connection, alike.size() == 1 ? alike.first() : name);
        if (TRY(addClusterTable(connection, reads, name)))
            return {};
        errorPosition = sql.indexOf(name);
        return fail(
            ErrorCode::NotFound, {},
            Text::tr("there is no topic %1, or this login may not see it. Besides topics, there are the tables %2")
                .arg(name, clusterTableNames().join(u", ")));
    }

    [[nodiscard]] Error explained(Error error) const {
        if (tables.failure())
            return *tables.failure();
        if (sqlite3_errcode(connection.handle()) == SQLITE_AUTH || error.why.startsWith(u"not authorized"))
            return notAQuery().error();
        if (error.why.startsWith(u"no such column")) {
            const QStringList fields = tables.fieldColumns();
            error.why += u". "_s + Text::tr("A text needs single quotes. A field that was not in the sample is written "
                                            "value->>'$.name'");
            if (!fields.isEmpty())
                error.why += u". "_s + Text::tr("The sample has the fields %1").arg(fields.mid(0, 30).join(u", "));
        } else if (error.why == u"no query solution") {
            error.why = Text::tr("latest needs a topic, as in latest('prices'), and cannot be in a RIGHT or FULL JOIN");
        } else if (error.why == u"malformed JSON") {
            error.why =
                Text::tr("a function got a value that is not JSON. Use -> or ->>, or add WHERE json_valid(value)");
        } else if (error.why == u"near \"-\": syntax error") {
            error.why += u". "_s + Text::tr("A name with a hyphen needs double quotes");
        }
        return error;
    }

    Result<void> compile(const QString& sql) {
        const QByteArray text = sql.toUtf8();
        for (const char* rest = text.constData(); *rest != '\0';) {
            sqlite3_stmt* made = nullptr;
            const char* tail = nullptr;
            connection.allowOnlyQueries(true);
            const int code = sqlite3_prepare_v2(connection.handle(), rest, -1, &made, &tail);
            Statement next(made);
            if (statement && (next || code != SQLITE_OK))
                return fail(ErrorCode::Invalid, {}, Text::tr("give one query at a time"));
            if (code == SQLITE_OK) {
                statement = next ? std::move(next) : std::move(statement);
                rest = tail;
                continue;
            }
            const Error error = connection.lastError();
            if (const QLatin1String lacks("no such table: "); error.why.startsWith(lacks)) {
                connection.allowOnlyQueries(false);
                TRY(addTable(sql, error.why.sliced(lacks.size())));
                continue;
            }
            if (const int offset = sqlite3_error_offset(connection.handle()); offset >= 0)
                errorPosition = QString::fromUtf8(text.first(rest - text.constData() + offset)).size();
            return std::unexpected(error.why.contains(u"may not be modified") ? notAQuery().error() : explained(error));
        }
        if (!statement || sqlite3_stmt_readonly(statement.get()) == 0 || sqlite3_column_count(statement.get()) == 0)
            return notAQuery();
        return {};
    }

    Result<void> bindParameters() {
        QStringList unused = reads.options.parameters.keys();
        for (int i = 1; i <= sqlite3_bind_parameter_count(statement.get()); ++i) {
            const QString name = QString::fromUtf8(sqlite3_bind_parameter_name(statement.get(), i)).mid(1);
            if (name.isEmpty())
                return fail(ErrorCode::Invalid, {}, Text::tr("give each parameter a name, such as :id"));
            if (!reads.options.parameters.contains(name))
                return fail(ErrorCode::Invalid, {}, Text::tr("the parameter :%1 needs a value").arg(name));
            unused.removeOne(name);
            const std::string text = reads.options.parameters.value(name).toStdString();
            // Digits such as 007 are an ID, and no number in JSON.
            const bool isJson = text.starts_with('"') || (exactNumber(text).kind != Value::Kind::Null &&
                                                          (!text.starts_with('0') || text == "0" || text[1] == '.'));
            const auto read = isJson ? json.at('[' + text + ']', {JsonStep{}}, false) : std::nullopt;
            bindValue(statement, i, read ? read->value : Value::ofText(text));
        }
        if (!unused.isEmpty())
            return fail(ErrorCode::Invalid, {}, Text::tr("the query has no parameter :%1").arg(unused.first()));
        return {};
    }
};

Result<QMap<QString, QString>> parametersOf(const QStringList& assignments) {
    QMap<QString, QString> parameters;
    for (const auto& each : assignments) {
        if (each.indexOf(u'=') < 1)
            return fail(ErrorCode::Invalid, each, Text::tr("write it as NAME=VALUE"));
        parameters.insert(each.section(u'=', 0, 0).sliced(each.startsWith(u':') ? 1 : 0), each.section(u'=', 1));
    }
    return parameters;
}

bool isPlainName(const QString& name) {
    static const QRegularExpression word(u"\\A[A-Za-z_]\\w*\\z"_s);
    static const QStringList harmlessKeywords{u"groups"_s, u"key"_s, u"offset"_s, u"partition"_s};
    return name.contains(word) &&
           (harmlessKeywords.contains(name) ||
            sqlite3_keyword_check(name.toLatin1().constData(), static_cast<int>(name.size())) == 0);
}

Query::Query(operations::Context& context, Options options)
    : m_private(std::make_unique<Private>(context, std::move(options))) {}

Query::~Query() = default;

Result<QStringList> Query::prepare(const QString& sql) {
    auto& d = *m_private;
    d.connection = TRY(Connection::open(d.reads.isStopped));
    // Otherwise a misspelled "column" would silently be a text.
    sqlite3_db_config(d.connection.handle(), SQLITE_DBCONFIG_DQS_DML, 0, nullptr);
    sqlite3_db_config(d.connection.handle(), SQLITE_DBCONFIG_DEFENSIVE, 1, nullptr);
    sqlite3_limit(d.connection.handle(), SQLITE_LIMIT_LENGTH, kTextBytesMax);
    sqlite3_limit(d.connection.handle(), SQLITE_LIMIT_ATTACHED, 0);
    addFunctions(d.connection, d.reads.hasLongNumbers, d.reads.closedField);
    TRY(d.compile(sql));
    TRY(d.bindParameters());
    QStringList columns;
    for (int i = 0; i < sqlite3_column_count(d.statement.get()); ++i) {
        const QString name = QString::fromUtf8(sqlite3_column_name(d.statement.get(), i));
        QString unique = name; // A join repeats names, and a JSON object must not.
        for (int number = 2; columns.contains(unique); ++number)
            unique = u"%1:%2"_s.arg(name, QString::number(number));
        columns.append(unique);
    }
    return columns;
}

qsizetype Query::errorPosition() const {
    return m_private->errorPosition;
}

QString Query::tableOf(qsizetype column) const {
    return QString::fromUtf8(sqlite3_column_table_name(m_private->statement.get(), static_cast<int>(column)));
}

Result<bool> Query::step() {
    const auto stepped = m_private->connection.step(m_private->statement);
    return stepped ? stepped : std::unexpected(m_private->explained(stepped.error()));
}

Value Query::value(qsizetype column) const {
    return columnOf(m_private->statement, static_cast<std::size_t>(column));
}

QString Query::maskedFields() const {
    for (int column = 0; column < sqlite3_column_count(m_private->statement.get()); ++column)
        if (const auto kind = value(column).kind;
            (kind != Value::Kind::Integer && kind != Value::Kind::Real) || !tableOf(column).isEmpty())
            return m_private->tables.maskedFields().join(u", "_s);
    return {};
}

Report Query::report() const {
    return m_private->reads.report();
}

void Query::stop() {
    m_private->reads.stop();
}

Progress Query::progress() const {
    const auto& reads = m_private->reads;
    return {reads.messages, reads.bytes, reads.offsetsDone, reads.offsets};
}

} // namespace models::sql
