#include "models/ksql/run_statements.h"

#include "models/base/refusal.h"
#include "models/client/route_settings.h"
#include "models/ksql/catalog.h"
#include "models/ksql/ksql_client.h"
#include "models/ksql/read_statements.h"
#include "models/ksql/text.h"
#include "models/masking/stored_content.h"
#include "models/operations/shell_text.h"

namespace models::ksql {

using namespace Qt::StringLiterals;
using operations::Plan;
using operations::Safety;

namespace {

QString literal(const QString& text) {
    return u'\'' + QString(text).replace(u'\'', u"''"_s) + u'\'';
}

/// The statements that turn the session `from` into `to`. A variable may be a secret, so its value is left out.
QStringList sessionLines(const Session& from, const Session& to) {
    const auto hasVariable = [&to](const QString& text) {
        return std::ranges::any_of(to.variables,
                                   [&text](const QString& value) { return !value.isEmpty() && text.contains(value); });
    };
    QStringList lines;
    for (auto each = from.properties.begin(); each != from.properties.end(); ++each)
        if (!to.properties.contains(each.key()))
            lines.append(u"UNSET %1;"_s.arg(literal(each.key())));
    for (auto each = to.properties.begin(); each != to.properties.end(); ++each)
        if (!from.properties.contains(each.key()) || from.properties.value(each.key()) != each.value())
            lines.append(withoutSecrets(u"SET %1 = %2;"_s.arg(
                literal(each.key()), hasVariable(each.value()) ? kHidden : literal(each.value()))));
    for (auto each = to.variables.begin(); each != to.variables.end(); ++each)
        if (!from.variables.contains(each.key()) || from.variables.value(each.key()) != each.value())
            lines.append(u"DEFINE %1 = %2;"_s.arg(each.key(), kHidden));
    return lines;
}

QString loggedScript(const Script& script) {
    QStringList lines;
    Session session;
    for (const auto& statement : script) {
        lines << sessionLines(session, statement.session) << statement.loggedText();
        session = statement.session;
    }
    return lines.join(u' ');
}

/// A server's message may repeat the statement, and goes into the audit log.
QString loggedMessage(QString text, const Statement& statement, bool storesContent) {
    const QString logged = storesContent ? statement.text : withoutLiterals(statement.text);
    for (const auto& token : statement.tokens)
        if (token.size() > 2 && !logged.contains(token, Qt::CaseInsensitive))
            text.replace(unquoted(token), unquoted(kHidden));
    for (const auto& secret : statement.secrets())
        text.replace(unquoted(secret), unquoted(kHidden));
    return text;
}

/// Returns the statement that takes this one back, or an empty text.
QString inverseOf(const Statement& statement, const Catalog& catalog) {
    const QString kind = statement.tokens.value(1);
    const QString name = statement.tokens.value(2);
    if ((statement.has("CREATE STREAM") || statement.has("CREATE TABLE")) && name != u"IF")
        return u"DROP %1 %2;"_s.arg(kind, quotedName(unquoted(name)));
    const auto query = std::ranges::find(catalog.queries, unquoted(kind), &RunningQuery::id);
    if (query != catalog.queries.end() && statement.has("PAUSE") && query->state == u"RUNNING")
        return u"RESUME %1;"_s.arg(quotedName(query->id));
    if (query != catalog.queries.end() && statement.has("RESUME") && query->state == u"PAUSED")
        return u"PAUSE %1;"_s.arg(quotedName(query->id));
    return {};
}

Safety safetyOf(const Statement& statement) {
    if (statement.has("DROP") && statement.has("DELETE TOPIC", statement.tokens.size() - 2))
        return Safety::Destructive;
    const bool onlyAdds =
        (statement.has("CREATE") && !statement.has("CREATE OR")) || statement.has("INSERT") || statement.has("RESUME");
    return onlyAdds ? Safety::Safe : Safety::Disruptive;
}

/// Says what a DROP STREAM or DROP TABLE does, and returns the facts that this relies on.
QString describeDrop(const Statement& statement, const Catalog& catalog, Plan& plan) {
    const QString name = unquoted(statement.tokens.value(statement.has("IF EXISTS", 2) ? 4 : 2));
    const auto* source = catalog.find(name);
    if (safetyOf(statement) == Safety::Destructive)
        plan.losses.append(source != nullptr
                               ? Text::tr("The topic %1 is deleted with all its messages.").arg(source->topic)
                               : Text::tr("The topic behind the stream or table is deleted with all its messages."));
    else if (source != nullptr)
        plan.consequences.append(Text::tr("The topic %1 and its messages stay.").arg(source->topic));
    if (source == nullptr)
        return {};
    for (const auto& [format, suffix] : {std::pair(source->keyFormat, "-key"_L1), {source->valueFormat, "-value"_L1}})
        if (safetyOf(statement) == Safety::Destructive &&
            (format == u"AVRO" || format == u"PROTOBUF" || format == u"JSON_SR"))
            plan.losses.append(
                Text::tr("ksqlDB soft-deletes the subject %1 in its schema registry.").arg(source->topic + suffix));
    plan.subject = safetyOf(statement) == Safety::Destructive ? source->topic : name;
    plan.assumptions.append({u"ksql-topic:"_s + name, source->topic,
                             Text::tr("%1 is stored in the topic %2.").arg(name, source->topic),
                             Text::tr("%1 is now stored in another topic").arg(name)});
    QStringList facts{name, source->topic};
    for (const auto& query : catalog.queries)
        if (query.sinks.contains(name)) {
            facts.append(query.id);
            plan.consequences.append(Text::tr("The query %1, which writes to %2, ends.").arg(query.id, name));
        }
    return facts.join(u' ');
}

} // namespace

operations::ChangeType RunStatements::type() {
    return {{{u"RunKsqlStatements"_s, Text::tr("Run ksqlDB statements")}}, {.service = true}};
}

QJsonObject RunStatements::toJson() const {
    return {{u"kind"_s, u"RunKsqlStatements"_s}, {u"sql"_s, loggedScript(script)}};
}

Result<RunStatements> RunStatements::fromJson(const QJsonObject& json) {
    return RunStatements{TRY(parseScript(json[u"sql"].toString()))};
}

QList<QStringList> RunStatements::commands() const {
    return {{u"ksql"_s, u"run"_s, loggedScript(script)}};
}

Result<Plan> RunStatements::plan(operations::Context& context) const {
    for (const auto& statement : script)
        if (statement.kind != Statement::Kind::Change)
            return fail(ErrorCode::Invalid, statement.tokens.first(),
                        Text::tr("this statement only reads. Run it with ksql query"));
    const auto catalog = TRY(readCatalog(context));
    const auto* client = TRY(clientOf(context));
    const int count = static_cast<int>(script.size());
    const bool storesContent = masking::mayStoreContent(context);
    Plan plan;
    plan.title = Text::tr("Run %n ksqlDB statement(s)", nullptr, count);
    plan.action = Text::tr("Run");
    plan.doneText = Text::tr("Ran %n ksqlDB statement(s)", nullptr, count);
    plan.headline = Text::tr("ksqlDB will run %n statement(s).", nullptr, count);
    plan.servers = {client->server()};
    plan.target = client->url();
    plan.hasSteps = count > 1;
    QStringList facts{u"ksql"_s};
    QStringList inverses;
    Session session;
    for (const auto& statement : script) {
        const Session properties{statement.session.properties};
        for (const auto& line : sessionLines(std::exchange(session, properties), properties))
            plan.lines.append({Text::tr("setting"), {}, line, {}, !statement.session.variables.isEmpty()});
        const bool inserts = statement.has("INSERT") && statement.tokens.contains(u"VALUES");
        const bool hidesLiterals = !storesContent && withoutLiterals(statement.text) != statement.text;
        plan.lines.append({.what = Text::tr("statement %1").arg(inverses.size() + 1),
                           .before = {},
                           .after = inserts ? statement.text : withoutSecrets(statement.text),
                           .isContent = inserts || hidesLiterals || statement.text != statement.written});
        plan.safety = std::max(plan.safety, safetyOf(statement));
        inverses.prepend(inverseOf(statement, catalog));
        if (statement.has("DROP STREAM") || statement.has("DROP TABLE"))
            facts.append(describeDrop(statement, catalog, plan));
        else if (statement.has("TERMINATE"))
            plan.consequences.append(Text::tr("A terminated query loses its state and cannot be resumed."));
    }
    plan.consequences.removeDuplicates();
    if (count > 1) {
        plan.subject.clear();
        plan.consequences.append(
            Text::tr("The statements run in order. If one fails, those before it stay in effect."));
    }
    plan.expectation = operations::fingerprint(facts);
    if (inverses.contains(QString())) {
        plan.undoText =
            Text::tr("Samsa cannot undo this. It can undo only CREATE STREAM, CREATE TABLE, PAUSE and RESUME.");
    } else {
        plan.undo = RunStatements{TRY(parseScript(inverses.join(u' ')))};
        plan.undoText = Text::tr("Undo runs %1 Topics and their messages stay.").arg(inverses.join(u' '));
    }
    const QString logged = storesContent ? loggedScript(script) : withoutLiterals(loggedScript(script));
    if (logged != loggedScript(script))
        plan.loggedCommand = operations::shellLine(QStringList{u"samsa"_s, u"ksql"_s, u"run"_s, logged} +
                                                   context.cluster().commandOptions);
    if (!logged.contains(kHidden)) // ksqlDB's shell would run it as it is.
        plan.command = operations::shellLine({u"ksql"_s, u"--execute"_s, logged, u"--"_s, client->url()});
    return plan;
}

Result<QString> RunStatements::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* client = TRY(clientOf(context));
    const bool storesContent = masking::mayStoreContent(context);
    KsqlClient::Done last;
    for (qsizetype index = 0; index < script.size(); ++index) {
        const Statement& statement = script[index];
        const auto done = client->change(approved, statement, last.sequenceNumber);
        if (!done) {
            const QString why = loggedMessage(done.error().why, statement, storesContent);
            return asStep<QString>(
                index == 0,
                fail(done.error().code, done.error().what,
                     index == 0 ? why
                                : Text::tr("statement %1 of %2 failed, and those before it stay in effect: %3")
                                      .arg(QString::number(index + 1), QString::number(script.size()), why)));
        }
        last = {loggedMessage(done->message, statement, storesContent).trimmed(), done->sequenceNumber};
    }
    return last.message;
}

Result<operations::Verified> RunStatements::verify(const Plan&, operations::Context&) const {
    // apply() returns only after the server has reported each statement as done.
    return operations::Verified{Text::tr("the server confirmed it"), true};
}

void declareRunStatements(operations::Registry& registry) {
    registry.addChange<RunStatements>();
    registry.add({
        .id = u"ksql run"_s,
        .title = Text::tr("Run ksqlDB statements that change something"),
        .description = Text::tr("These include CREATE, DROP, INSERT, PAUSE and TERMINATE. SET and DEFINE apply to the "
                                "statements that follow them."),
        .parameters = scriptParameters(),
        .needs = {.service = true},
        .examples = {{u"CREATE STREAM large_orders AS SELECT * FROM orders WHERE total > 500"_s},
                     {u"--file"_s, u"pipeline.sql"_s}},
        .change = [](const operations::Arguments& arguments, operations::Context&) -> Result<operations::Change> {
            return RunStatements{TRY(parseScript(TRY(scriptOf(arguments))))};
        },
    });
}

} // namespace models::ksql
