#include "models/ksql/read_statements.h"

#include "models/ksql/entity_tables.h"
#include "models/ksql/ksql_client.h"
#include "models/ksql/text.h"
#include "models/masking/saved_masks.h"

namespace models::ksql {

using namespace Qt::StringLiterals;
using operations::Answer;
using operations::Parameter;

namespace {

constexpr int kAnswerRowsMax = 1'000'000;
constexpr qint64 kAnswerCharactersMax = 256 << 20;
constexpr int kSecondsMax = 3600;

Result<void> checkMasks(const operations::Context& context, const Statement& select, bool showOriginals) {
    const auto* source = TRY(context.backend<masking::MaskSource>());
    if (!needsReveal(source->load(true)))
        return {};
    if (!source->recordReveal)
        return fail(ErrorCode::Refused, u"SELECT"_s,
                    Text::tr("the cluster has masking rules, and ksqlDB's rows cannot be masked"));
    if (!showOriginals)
        return fail(ErrorCode::Refused, u"SELECT"_s,
                    Text::tr("the cluster has masking rules, and ksqlDB's rows cannot be masked. Show the originals to "
                             "see them (--show-originals); the audit log records that"));
    return source->recordReveal(u"ksqlDB"_s, Text::tr("the rows of a query on %1").arg(sourcesOf(select)));
}

Result<operations::Section> selectRows(KsqlClient& client, const Statement& select, int limit, int seconds) {
    operations::Section section{u"rows"_s, Text::tr("Rows"), {}};
    section.emptyText = Text::tr("The query returned no rows.");
    qint64 characters = 0;
    bool isFull = false;
    const RowSink sink{[&section](const QList<Column>& columns) { section.table.columns = columns; },
                       [&](const PlainRow& row) {
                           isFull = section.table.rows.size() == limit || characters > kAnswerCharactersMax;
                           for (const auto& cell : row.cells)
                               characters += cell.text.size();
                           if (!isFull)
                               section.table.rows.append(row);
                           return !isFull;
                       }};
    const auto ended = client.select(select, sink, std::chrono::steady_clock::now() + std::chrono::seconds(seconds));
    if (isFull) {
        section.certainty = Certainty::atLeast(
            Text::tr("Samsa ended the query after %n row(s)", nullptr, int(section.table.rows.size())));
    } else if (!ended && ended.error().code == ErrorCode::TimedOut && !section.table.columns.isEmpty()) {
        section.certainty = Certainty::atLeast(Text::tr("Samsa ended the query after %n second(s)", nullptr, seconds));
        section.emptyText = Text::tr("No row has arrived so far.");
    } else if (!ended) {
        return std::unexpected(ended.error());
    }
    return section;
}

Result<Answer> query(const operations::Arguments& arguments, operations::Context& context) {
    const int limit = arguments.integer(u"limit"_s);
    const int seconds = arguments.integer(u"seconds"_s);
    if (limit < 1 || limit > kAnswerRowsMax)
        return fail(ErrorCode::Invalid, u"--limit"_s, Text::tr("it must be between 1 and %1").arg(kAnswerRowsMax));
    if (seconds < 1 || seconds > kSecondsMax)
        return fail(ErrorCode::Invalid, u"--seconds"_s, Text::tr("it must be between 1 and %1").arg(kSecondsMax));
    const auto script = TRY(parseScript(TRY(scriptOf(arguments)), sessionReading(!arguments.flag(u"from-end"_s))));
    for (const auto& statement : script)
        if (statement.kind == Statement::Kind::Change)
            return fail(ErrorCode::Invalid, statement.tokens.first(),
                        Text::tr("this statement may change something. Run it with ksql run"));
    auto* client = TRY(clientOf(context));
    const bool selects = script.last().kind == Statement::Kind::Select;
    if (selects)
        TRY(checkMasks(context, script.last(), arguments.flag(masking::kShowOriginals)));
    auto answer = TRY(readStatements(*client, script));
    if (selects)
        answer.sections.append(TRY(selectRows(*client, script.last(), limit, seconds)));
    return answer;
}

} // namespace

Session sessionReading(bool fromBeginning) {
    return {{{u"auto.offset.reset"_s, fromBeginning ? u"earliest"_s : u"latest"_s}}};
}

bool needsReveal(const masking::Masks& masks) {
    return !masks.rules.isEmpty() || !masks.problem.isEmpty();
}

QString sourcesOf(const Statement& select) {
    QStringList names;
    for (qsizetype at = 1; at < select.tokens.size(); ++at)
        if (select.has("FROM", at - 1) || select.has("JOIN", at - 1))
            names.append(unquoted(select.tokens[at]));
    return names.join(u", ");
}

Result<Answer> readStatements(KsqlClient& client, const Script& script) {
    Answer answer;
    for (const auto& statement : script)
        if (statement.kind == Statement::Kind::Read)
            appendEntities(answer, TRY(client.read(statement)));
    return answer;
}

QList<Parameter> scriptParameters() {
    return {{.name = u"sql"_s, .help = Text::tr("The statements, separated by semicolons."), .positional = true},
            {u"file"_s, Parameter::Type::File, Text::tr("A file with the statements.")}};
}

Result<QString> scriptOf(const operations::Arguments& arguments) {
    if (arguments.has(u"sql"_s) == arguments.has(u"file"_s))
        return fail(ErrorCode::Invalid, u"SQL"_s, Text::tr("give either the statements or --file"));
    if (arguments.has(u"sql"_s))
        return arguments.text(u"sql"_s);
    return arguments.fileText(u"file"_s);
}

void declareReadStatements(operations::Registry& registry) {
    auto parameters = scriptParameters();
    parameters += {{.name = u"limit"_s,
                    .type = Parameter::Type::Integer,
                    .help = Text::tr("End a SELECT after this many rows."),
                    .defaultValue = u"100"_s},
                   {.name = u"seconds"_s,
                    .type = Parameter::Type::Integer,
                    .help = Text::tr("End a SELECT after this many seconds."),
                    .defaultValue = u"30"_s},
                   {u"from-end"_s, Parameter::Type::Flag, Text::tr("A push query reads only new messages.")},
                   {masking::kShowOriginals, Parameter::Type::Flag,
                    Text::tr("Run a SELECT although the cluster has masking rules. The audit log records it.")}};
    registry.add({.id = u"ksql query"_s,
                  .title = Text::tr("Run ksqlDB statements that only read"),
                  .description = Text::tr("These are SELECT, SHOW, LIST, DESCRIBE, EXPLAIN and ASSERT."),
                  .parameters = parameters,
                  .needs = {.service = true},
                  .examples = {{u"DESCRIBE orders"_s}, {u"SELECT * FROM orders EMIT CHANGES"_s, u"--limit"_s, u"10"_s}},
                  .query = query});
}

} // namespace models::ksql
