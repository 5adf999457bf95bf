#include "models/sql/topic_tables.h"

#include "models/sql/grouped_rows.h"
#include "models/sql/spool.h"
#include "models/sql/sql_tokens.h"
#include "models/sql/text.h"
#include "models/sql/typed_functions.h"

#include <cmath>

namespace models::sql {

using namespace Qt::StringLiterals;

/// What SQLite passes to xFilter for one way of reading a table.
struct TablePlan {
    enum class Use { Topic, Bound, List, Probe };
    struct Argument {
        Use use;
        int column;
        int comparison;
        bool isTyped; ///< The condition is a function such as samsa_lt().
    };
    std::vector<Argument> arguments;
    std::vector<GroupedRows::Term> groups; ///< By SQLite's columns. If there are any, the rows must come in this order.
    std::optional<Narrowing> streamed;     ///< Set once the plan has read from the cluster.
};

namespace {

/// A table has the columns of a row, with the hidden column `topic` between the headers and the fields.
constexpr int kTopicColumn = kFirstField;
constexpr int kLastColumnBit = 63; ///< In SQLite's mask of used columns, this bit covers all that follow.
constexpr qint64 kRowsRepeatedMax = 50'000'000;

/// A table replaces any of SQLite's that has its name, but queries need json_each(), and the schema cannot be replaced.
QString tableIdOf(const QString& name) {
    const bool isTaken =
        name.startsWith(u"sqlite_", Qt::CaseInsensitive) || isOneOf(name, u"json_each json_tree jsonb_each jsonb_tree");
    return isTaken ? kTopicTablePrefix + name : name;
}

QString columnNameOf(const QString& field) {
    return isOneOf(field, u"partition offset timestamp key value headers topic") ? u"value."_s + field : field;
}

bool isComparison(int op) {
    return op == SQLITE_INDEX_CONSTRAINT_EQ || op == SQLITE_INDEX_CONSTRAINT_GT || op == SQLITE_INDEX_CONSTRAINT_GE ||
           op == SQLITE_INDEX_CONSTRAINT_LT || op == SQLITE_INDEX_CONSTRAINT_LE;
}

bool isTestable(int column) {
    return column == kKey || column > kTopicColumn;
}

/// The terms of GROUP BY, if they are fields and the query uses nothing else of the table.
std::vector<GroupedRows::Term> groupsOf(sqlite3_index_info& info) {
    std::vector<GroupedRows::Term> terms;
    sqlite3_uint64 columns = 0;
    for (const auto& [column, isDescending] : std::span(info.aOrderBy, static_cast<std::size_t>(info.nOrderBy))) {
        if (column <= kTopicColumn || column >= kLastColumnBit)
            return {};
        columns |= sqlite3_uint64{1} << column;
        terms.push_back({static_cast<std::size_t>(column), isDescending != 0});
    }
    return columns == info.colUsed && sqlite3_vtab_distinct(&info) == 1 ? terms : std::vector<GroupedRows::Term>();
}

RowTest testOf(std::size_t place, const TablePlan::Argument& argument, const Value& with) {
    const int op = argument.comparison;
    return {.column = place,
            .acceptsLess = op == SQLITE_INDEX_CONSTRAINT_LT || op == SQLITE_INDEX_CONSTRAINT_LE,
            .acceptsEqual = op != SQLITE_INDEX_CONSTRAINT_LT && op != SQLITE_INDEX_CONSTRAINT_GT,
            .acceptsGreater = op == SQLITE_INDEX_CONSTRAINT_GT || op == SQLITE_INDEX_CONSTRAINT_GE,
            .isTyped = argument.isTyped,
            .constant = {with.kind, with.integer, with.real},
            .text = std::string(with.bytes)};
}

void narrowBy(Narrowing& narrowing, const TablePlan::Argument& argument, sqlite3_value* given) {
    const std::unique_ptr<sqlite3_value, decltype(&sqlite3_value_free)> value(sqlite3_value_dup(given),
                                                                              sqlite3_value_free);
    const int type = value ? sqlite3_value_numeric_type(value.get()) : SQLITE_NULL;
    if (type != SQLITE_INTEGER) // SQLite compares the others itself.
        return;
    const qint64 number = sqlite3_value_int64(value.get());
    Bounds& bounds = narrowing.bounds.at(static_cast<std::size_t>(argument.column));
    const int op = argument.comparison;
    if (op != SQLITE_INDEX_CONSTRAINT_LT && op != SQLITE_INDEX_CONSTRAINT_LE)
        bounds.least =
            std::max(bounds.least, number + (op == SQLITE_INDEX_CONSTRAINT_GT && number < Bounds().most ? 1 : 0));
    if (op != SQLITE_INDEX_CONSTRAINT_GT && op != SQLITE_INDEX_CONSTRAINT_GE)
        bounds.most =
            std::min(bounds.most, number - (op == SQLITE_INDEX_CONSTRAINT_LT && number > Bounds().least ? 1 : 0));
}

void narrowByList(Narrowing& narrowing, int column, sqlite3_value* list) {
    Bounds all{Bounds().most, Bounds().least};
    QSet<int> partitions;
    sqlite3_value* value = nullptr;
    int code = sqlite3_vtab_in_first(list, &value);
    for (; code == SQLITE_OK && sqlite3_value_type(value) == SQLITE_INTEGER;
         code = sqlite3_vtab_in_next(list, &value)) {
        const qint64 number = sqlite3_value_int64(value);
        all = {std::min(all.least, number), std::max(all.most, number)};
        if (column == kPartition)
            partitions.insert(static_cast<int>(std::clamp<qint64>(number, -1, INT_MAX)));
    }
    if (code != SQLITE_DONE)
        return;
    Bounds& bounds = narrowing.bounds.at(static_cast<std::size_t>(column));
    bounds = {std::max(bounds.least, all.least), std::min(bounds.most, all.most)};
    if (column == kPartition)
        narrowing.partitions = partitions;
}

} // namespace

struct TopicTables::Table : sqlite3_vtab {
    struct Cursor : sqlite3_vtab_cursor {
        std::string topic;
        std::unique_ptr<RowStream> stream;
        const Spool* spool = nullptr;
        std::shared_ptr<Statement> selection;
        std::unique_ptr<GroupedRows> grouped; ///< It has taken all rows of the stream or the selection.
        bool hasRow = false;

        [[nodiscard]] Value at(std::size_t column) const {
            return grouped ? grouped->at(column) : stream ? stream->at(column) : columnOf(*selection, column);
        }
        Result<void> advance() {
            hasRow = TRY(grouped ? grouped->next() : stream ? stream->next() : spool->connection().step(*selection));
            return {};
        }
    };
    struct Spooled {
        TopicSource* source;
        Narrowing narrowing;
        std::unique_ptr<Spool> spool;
    };

    TopicTables& owner;
    TopicSource* source; ///< It is null for latest(), whose argument names the topic.
    QString name;
    QStringList fields = {}, fieldColumns = {};
    QStringList decimals = {}, numbers = {}, texts = {}; ///< Those of the fields that the sample types so.
    sqlite3_uint64 usedColumns = 0;
    std::optional<RowShape> shape = {};
    std::vector<std::size_t> places = {}; ///< Of each column in a row.
    std::vector<TablePlan> plans = {};
    std::vector<Spooled> spools = {};

    static Table& of(sqlite3_vtab* table) { return *static_cast<Table*>(table); }
    static Cursor& of(sqlite3_vtab_cursor* cursor) { return *static_cast<Cursor*>(cursor); }
    static const sqlite3_module& module();

    int codeOf(const Result<void>& result) {
        if (!result)
            owner.m_failure = result.error();
        return result ? SQLITE_OK : SQLITE_ERROR;
    }

    [[nodiscard]] QString declaration() const {
        QString sql = u"CREATE TABLE x(partition INTEGER, offset INTEGER, timestamp INTEGER, key, value, headers, "
                      "topic HIDDEN"_s;
        for (const auto& column : fieldColumns)
            sql += u", "_s + quotedName(column);
        return sql + u')';
    }

    int plan(sqlite3_index_info& info) {
        using Use = TablePlan::Use;
        usedColumns |= info.colUsed;
        TablePlan made;
        bool hasTopic = source != nullptr;
        double rows = 1e6;
        for (int i = 0; i < info.nConstraint; ++i) {
            const auto& [column, code, usable, offset] = info.aConstraint[i];
            const bool isTyped = code >= SQLITE_INDEX_CONSTRAINT_FUNCTION;
            const int op = code - (isTyped ? SQLITE_INDEX_CONSTRAINT_FUNCTION : 0);
            const bool isEqual = op == SQLITE_INDEX_CONSTRAINT_EQ;
            const bool namesTopic = column == kTopicColumn && isEqual && !hasTopic;
            if (usable == 0 || column < 0 || !isComparison(op))
                continue;
            sqlite3_value* constant = nullptr;
            const bool isList = sqlite3_vtab_in(&info, i, -1) != 0;
            const bool isPlain = !isList && sqlite3_stricmp(sqlite3_vtab_collation(&info, i), "BINARY") == 0;
            const bool isProbe = isEqual && isPlain && column != kPartition && column != kTopicColumn &&
                                 sqlite3_vtab_rhs_value(&info, i, &constant) != SQLITE_OK;
            rows /= isProbe ? 1000 : 2;
            if (!namesTopic && !isProbe && column > int{kTimestamp} && !(isPlain && isTestable(column)))
                continue;
            if (isList && !namesTopic)
                sqlite3_vtab_in(&info, i, 1);
            hasTopic = hasTopic || namesTopic;
            made.arguments.push_back({namesTopic ? Use::Topic
                                      : isList   ? Use::List
                                      : isProbe  ? Use::Probe
                                                 : Use::Bound,
                                      column, op, isTyped});
            info.aConstraintUsage[i].argvIndex = static_cast<int>(made.arguments.size());
        }
        if (!hasTopic)
            return SQLITE_CONSTRAINT;
        // Tables are rated alike whatever their size, so a join streams the first one and looks up the others. A bound
        // gains so little that OR never reads a topic once for each of its terms.
        const bool probes = std::ranges::count(made.arguments, Use::Probe, &TablePlan::Argument::use) > 0;
        info.estimatedRows = std::llround(std::max(rows, 1.0));
        info.estimatedCost = probes ? 1000 : 1e6 * std::max(0.7, 1 - 0.1 * static_cast<double>(made.arguments.size()));
        if (!probes)
            made.groups = groupsOf(info);
        info.orderByConsumed = made.groups.empty() ? 0 : 1;
        info.idxNum = static_cast<int>(plans.size());
        plans.push_back(std::move(made));
        return SQLITE_OK;
    }

    [[nodiscard]] bool isUsed(std::size_t column) const {
        return (usedColumns >> std::min<std::size_t>(column, kLastColumnBit) & 1) != 0;
    }

    /// Whether a column that the query uses may hold what the rule masks.
    [[nodiscard]] bool uses(const masking::Rule& rule) const {
        if (!rule.field.startsWith(u"value"))
            return isUsed(rule.field.startsWith(u"key") ? kKey : kHeaders);
        for (qsizetype i = 0; i < fields.size(); ++i)
            if (isUsed(static_cast<std::size_t>(kTopicColumn + 1 + i)) &&
                (rule.field.contains(fields[i]) || masking::covers(rule.field, {u"value"_s, fields[i]})))
                return true;
        return isUsed(kValue) || isUsed(kKey); // A key may repeat a masked value.
    }

    void settleShape() {
        shape = {isUsed(kKey), isUsed(kValue), isUsed(kHeaders)};
        places = {kPartition, kOffset, kTimestamp, kKey, kValue, kHeaders, 0};
        for (const auto& field : std::as_const(fields)) {
            places.push_back(shape->width());
            if (!isUsed(places.size() - 1))
                continue;
            shape->fields.push_back(field.toStdString());
            if (decimals.contains(field))
                shape->decimals.push_back(field.toStdString());
            if (numbers.contains(field) != texts.contains(field))
                (numbers.contains(field) ? shape->numberColumns : shape->textColumns).push_back(places.back());
            for (const auto& twin : std::as_const(fields))
                if (twin != field && twin.compare(field, Qt::CaseInsensitive) == 0)
                    owner.m_reads.account.notes.append(
                        Text::tr("Some messages spell the field %1, and others %2. coalesce(%1, %2) reads both.")
                            .arg(std::min(field, twin), std::max(field, twin)));
        }
    }

    /// The second spool of a topic has all of it, so there is never a third.
    Result<Spool*> spoolFor(TopicSource* from, Narrowing narrowing, bool variesByRow) {
        for (const auto& each : spools) {
            if (each.source == from && each.narrowing.covers(narrowing))
                return each.spool.get();
            variesByRow = variesByRow || each.source == from;
        }
        if (variesByRow)
            narrowing = {};
        const auto stream = TRY(from->read(*shape, narrowing, source == nullptr));
        spools.push_back({from, narrowing, TRY(Spool::fill(*stream, shape->width(), owner.m_reads.isStopped))});
        return spools.back().spool.get();
    }

    Result<void> start(Cursor& cursor, TablePlan& chosen, sqlite3_value** values) {
        cursor.grouped.reset();
        TRY(open(cursor, chosen, values));
        if (!chosen.groups.empty()) {
            auto terms = chosen.groups;
            for (auto& term : terms)
                term.column = places[term.column];
            const auto next = [&cursor]() -> Result<bool> {
                TRY(cursor.advance());
                return cursor.hasRow;
            };
            cursor.grouped = TRY(GroupedRows::fill(
                terms, next, [&cursor](std::size_t column) { return cursor.at(column); }, owner.m_reads.isStopped));
        }
        return cursor.advance();
    }

    Result<void> open(Cursor& cursor, TablePlan& chosen, sqlite3_value** values) {
        using Use = TablePlan::Use;
        cursor.stream.reset();
        cursor.selection.reset();
        if (!shape)
            settleShape();
        TopicSource* from = source;
        Narrowing narrowing;
        std::optional<Probe> probe;
        std::vector<RowTest> tests;
        for (const auto& argument : chosen.arguments) {
            sqlite3_value* value = *values++;
            if (argument.use == Use::Topic)
                from = TRY(owner.sourceOf(QString::fromUtf8(valueOf(value).bytes)));
            else if (argument.use == Use::List)
                narrowByList(narrowing, argument.column, value);
            else if (argument.column <= int{kTimestamp})
                narrowBy(narrowing, argument, value);
            else if (!chosen.streamed && spools.empty() && isTestable(argument.column))
                tests.push_back(testOf(places[static_cast<std::size_t>(argument.column)], argument, valueOf(value)));
            if (argument.use == Use::Probe && !probe)
                probe = {places[static_cast<std::size_t>(argument.column)], valueOf(value), argument.isTyped};
        }
        if (source == nullptr || cursor.topic.empty())
            cursor.topic = from->topic().toStdString();
        // A probe is nearly always a join. But it may be a parameter, or ask for one message, and come only once.
        const bool mayComeOnce = !probe || probe->column <= kTimestamp || !owner.m_reads.options.parameters.isEmpty();
        if (!chosen.streamed && mayComeOnce && spools.empty()) {
            chosen.streamed = narrowing;
            RowShape tested = *shape;
            tested.tests = std::move(tests);
            cursor.stream = TRY(from->read(tested, narrowing, source == nullptr));
            return {};
        }
        Spool* spool = TRY(spoolFor(from, narrowing, chosen.streamed && chosen.streamed != narrowing));
        const bool wasModest = spool->rowsRepeated() <= kRowsRepeatedMax;
        cursor.spool = spool;
        cursor.selection = TRY(spool->select(narrowing, probe));
        if (wasModest && spool->rowsRepeated() > kRowsRepeatedMax)
            owner.m_reads.account.notes.append(
                Text::tr(
                    "The query goes through all of %1 again and again. It is faster to join on one of its columns, or "
                    "to make the expression a column with WITH … AS MATERIALIZED.")
                    .arg(from->topic()));
        return {};
    }
};

const sqlite3_module& TopicTables::Table::module() {
    static const sqlite3_module kModule = [] {
        sqlite3_module made{};
        made.xConnect = [](sqlite3* database, void* table, int, const char* const*, sqlite3_vtab** result, char**) {
            *result = static_cast<Table*>(table);
            return sqlite3_declare_vtab(database, of(*result).declaration().toUtf8().constData());
        };
        made.xDisconnect = [](sqlite3_vtab*) { return SQLITE_OK; };
        made.xBestIndex = [](sqlite3_vtab* table, sqlite3_index_info* info) { return of(table).plan(*info); };
        made.xOpen = [](sqlite3_vtab*, sqlite3_vtab_cursor** cursor) {
            *cursor = new Cursor();
            return SQLITE_OK;
        };
        made.xClose = [](sqlite3_vtab_cursor* cursor) {
            delete &of(cursor);
            return SQLITE_OK;
        };
        made.xFilter = [](sqlite3_vtab_cursor* cursor, int number, const char*, int, sqlite3_value** values) {
            Table& table = of(cursor->pVtab);
            return table.codeOf(table.start(of(cursor), table.plans.at(static_cast<std::size_t>(number)), values));
        };
        made.xNext = [](sqlite3_vtab_cursor* cursor) { return of(cursor->pVtab).codeOf(of(cursor).advance()); };
        made.xEof = [](sqlite3_vtab_cursor* cursor) { return of(cursor).hasRow ? 0 : 1; };
        made.xColumn = [](sqlite3_vtab_cursor* cursor, sqlite3_context* context, int column) {
            setResult(context, column == kTopicColumn
                                   ? Value::ofText(of(cursor).topic)
                                   : of(cursor).at(of(cursor->pVtab).places[static_cast<std::size_t>(column)]));
            return SQLITE_OK;
        };
        made.xFindFunction = [](sqlite3_vtab* table, int count, const char* name, SqlFunction* function, void** data) {
            const int comparison = count == 2 ? findComparison(name, *function) : 0;
            *data = &of(table).owner.m_reads.findings;
            return comparison == 0 ? 0 : SQLITE_INDEX_CONSTRAINT_FUNCTION + comparison;
        };
        // OR and RIGHT JOIN recognize a row by this number. It leaves room for 2^46 offsets.
        made.xRowid = [](sqlite3_vtab_cursor* cursor, sqlite3_int64* id) {
            *id = (of(cursor).at(kPartition).integer << 46) ^ of(cursor).at(kOffset).integer;
            return SQLITE_OK;
        };
        return made;
    }();
    return kModule;
}

TopicTables::TopicTables(Reads& reads)
    : m_reads(reads) {}

TopicTables::~TopicTables() = default;

Result<void> TopicTables::addTopic(const Connection& connection, const QString& topic) {
    return add(connection, topic, {topic}, false);
}

Result<void> TopicTables::addLatest(const Connection& connection, const QStringList& topics) {
    return add(connection, u"latest"_s, topics, true);
}

Result<TypedTable> TopicTables::describe(const QString& name, const QString& topic) {
    const auto found = std::ranges::find_if(
        m_tables, [&name](const auto& each) { return each->name.compare(name, Qt::CaseInsensitive) == 0; });
    if (found == m_tables.end())
        return TypedTable{name};
    const Table& table = **found;
    const auto named = m_sources.find(topic);
    TopicSource* source = table.source != nullptr || named == m_sources.end() ? table.source : named->second.get();
    const TopicSample sample = source != nullptr ? *TRY(source->sample()) : TopicSample();
    TypedTable typed{tableIdOf(table.name), {}, true};
    for (const auto& field : {Field{u"partition"_s, ColumnType::Integer}, Field{u"offset"_s, ColumnType::Integer},
                              Field{u"timestamp"_s, ColumnType::Timestamp}, sample.key, sample.value, sample.headers})
        typed.columns.append({field, field.name});
    for (qsizetype i = 0; i < table.fields.size(); ++i) {
        const auto sampled = std::ranges::find(sample.value.children, table.fields[i], &Field::name);
        Field field = sampled != sample.value.children.end() ? *sampled : Field();
        field.name = columnNameOf(table.fields[i]);
        typed.columns.append({field, table.fieldColumns[i]});
    }
    return typed;
}

QString TopicTables::sampleProblem() const {
    for (const auto& [topic, source] : m_sources)
        if (const auto sample = source ? source->sample() : nullptr;
            sample && *sample != nullptr && (*sample)->unread > 0)
            return Text::tr("%1 of the %2 sampled messages of %3 could not be read: %4")
                .arg(QString::number((*sample)->unread), QString::number((*sample)->messages), topic,
                     (*sample)->problem);
    return {};
}

QStringList TopicTables::fieldColumns() const {
    QStringList all;
    for (const auto& table : m_tables)
        all += table->fieldColumns;
    all.removeDuplicates();
    return all;
}

QStringList TopicTables::maskedFields() const {
    QStringList masked;
    for (const auto& table : m_tables)
        for (const auto& [topic, source] : m_sources)
            if (source && (table->source == nullptr || table->source == source.get()))
                for (const auto& rule : source->maskRules())
                    if (rule.method != masking::Method::Show && table->uses(rule))
                        masked.append(rule.field);
    masked.removeDuplicates();
    return masked;
}

/// A module without xCreate is a table of its own name.
Result<void> TopicTables::add(const Connection& connection, const QString& name, const QStringList& topics,
                              bool isLatest) {
    auto table = std::make_unique<Table>(Table{{}, *this, isLatest ? nullptr : TRY(sourceOf(name)), name});
    for (const auto& topic : topics)
        for (const auto& field : TRY(TRY(sourceOf(topic))->sample())->value.children) {
            if (field.type == ColumnType::Decimal)
                table->decimals.append(field.name);
            if (isNumberType(field.type) || field.type == ColumnType::Boolean)
                table->numbers.append(field.name);
            if (isTimeType(field.type) || field.type == ColumnType::Text)
                table->texts.append(field.name);
            if (table->fields.contains(field.name) || field.name.isEmpty() || field.name.contains(QChar(0)))
                continue;
            QString column = columnNameOf(field.name); // SQLite ignores case, so Total beside total needs another name.
            for (int number = 2; table->fieldColumns.contains(column, Qt::CaseInsensitive); ++number)
                column = u"%1:%2"_s.arg(columnNameOf(field.name), QString::number(number));
            table->fields.append(field.name);
            table->fieldColumns.append(column);
        }
    if (sqlite3_create_module(connection.handle(), tableIdOf(name).toUtf8().constData(), &Table::module(),
                              table.get()) != SQLITE_OK)
        return std::unexpected(connection.lastError());
    m_tables.push_back(std::move(table));
    return {};
}

Result<TopicSource*> TopicTables::sourceOf(const QString& topic) {
    auto& source = m_sources[topic];
    if (!source)
        source = TRY(TopicSource::open(m_reads, topic));
    return source.get();
}

} // namespace models::sql
