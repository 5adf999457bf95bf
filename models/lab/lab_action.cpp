#include "models/lab/lab_action.h"

#include "embedded-broker/faults/catalog.h"
#include "models/lab/lab_access.h"
#include "models/lab/lab_plans.h"
#include "models/lab/lab_text.h"

#include <QJsonArray>

namespace models::lab {

using namespace Qt::StringLiterals;

namespace {

struct LabKindWords {
    const char* stored; ///< The kind of its audit entries. `samsa cluster run` and `serve` write them too.
    const char* title;
    const char* verb;
};

/// In the order of LabAction::Kind.
constexpr std::array<LabKindWords, 10> kLabKinds{{
    {"AddFault", QT_TRANSLATE_NOOP("Lab", "Add fault"), "fault"},
    {"HealFaults", QT_TRANSLATE_NOOP("Lab", "Heal faults"), "heal"},
    {"LikeKafka", QT_TRANSLATE_NOOP("Lab", "Change how the cluster fails"), "like-kafka"},
    {"RunChaos", QT_TRANSLATE_NOOP("Lab", "Run chaos"), "chaos"},
    {"TakeSnapshot", QT_TRANSLATE_NOOP("Lab", "Take snapshot"), "snapshot"},
    {"DeleteSnapshot", QT_TRANSLATE_NOOP("Lab", "Delete snapshot"), "delete-snapshot"},
    {"RewindCluster", QT_TRANSLATE_NOOP("Lab", "Rewind cluster"), "rewind"},
    {"ForkCluster", QT_TRANSLATE_NOOP("Lab", "Fork cluster"), "fork"},
    {"AdvanceClock", QT_TRANSLATE_NOOP("Lab", "Advance clock"), "clock"},
    {"CompactTopic", QT_TRANSLATE_NOOP("Lab", "Compact topic"), "compact"},
}};

const LabKindWords& labWordsOf(LabAction::Kind kind) {
    return kLabKinds.at(static_cast<std::size_t>(kind));
}

operations::Parameter labWord(const QString& name, const QString& help, bool required = true) {
    return {.name = name, .help = help, .positional = true, .required = required};
}

/// Completes an operation whose words are its parameters, in their order.
void addLabChange(operations::Registry& registry, LabAction::Kind kind, operations::Operation operation) {
    using Type = operations::Parameter::Type;
    operation.id = u"cluster "_s + QLatin1String(labWordsOf(kind).verb);
    operation.needs = LabAction::type().needs;
    operation.change =
        [kind, parameters = operation.parameters](const operations::Arguments& arguments,
                                                  const operations::Context& context) -> Result<operations::Change> {
        LabAction action{kind, TRY(labClusterOf(context))};
        for (const auto& parameter : parameters) {
            // The line break keeps an empty file from meaning the default chaos.
            if (parameter.type == Type::File && arguments.has(parameter.name))
                action.script = TRY(arguments.fileText(parameter.name)) + u'\n';
            if (parameter.type == Type::File || !arguments.has(parameter.name) || parameter.name == u"action")
                continue;
            if (kind == LabAction::Kind::Fault && !parameter.positional)
                action.words.append(parameter.spelling());
            if (parameter.type != Type::Flag)
                action.words += arguments.texts(parameter.name);
        }
        return operations::Change(action);
    };
    registry.add(std::move(operation));
}

operations::Operation faultOperation() {
    using operations::Parameter;
    QStringList usages;
    for (const auto& verb : broker::faults::verbs())
        usages.append(QString::fromStdString(verb.usage));
    operations::Operation operation{
        .id = {},
        .title = LabText::tr("Break a local cluster on purpose"),
        .description = LabText::tr("The faults are: %1.").arg(usages.join(u"; ")),
        .parameters = {labWord(u"rule"_s, LabText::tr("The fault's verb and its arguments."))},
        .examples = {u"lose-response Produce --client checkout --nth 3"_s.split(u' '), u"cut 3 1,2"_s.split(u' '),
                     u"delay 200ms --client warehouse --for 4m"_s.split(u' ')}};
    operation.parameters.first().repeated = true;
    for (const auto& option : broker::faults::options())
        operation.parameters.append({.name = QString::fromStdString(option.name),
                                     .type = option.takesValue ? Parameter::Type::Text : Parameter::Type::Flag,
                                     .help = QString::fromStdString(option.help),
                                     .completion = option.name == "topic"    ? Parameter::Names::Topics
                                                   : option.name == "group"  ? Parameter::Names::Groups
                                                   : option.name == "broker" ? Parameter::Names::Brokers
                                                                             : Parameter::Names::None});
    return operation;
}

void declareFaultChanges(operations::Registry& registry) {
    using Kind = LabAction::Kind;
    using operations::Parameter;
    addLabChange(registry, Kind::Fault, faultOperation());
    addLabChange(
        registry, Kind::Heal,
        {.id = {},
         .title = LabText::tr("End one fault, or all faults and the running script"),
         .parameters = {labWord(u"id"_s, LabText::tr("The fault, as 'samsa cluster faults' lists it."), false)},
         .examples = {{}, {u"2"_s}}});
    auto state = labWord(u"state"_s, LabText::tr("Whether the cluster fails like Apache Kafka."));
    state.choices = QStringList{u"on"_s, u"off"_s};
    addLabChange(registry, Kind::LikeKafka,
                 {.id = {},
                  .title = LabText::tr("Make a local cluster as slow to recover as Apache Kafka"),
                  .description = LabText::tr("This lasts until the cluster stops."),
                  .parameters = {state},
                  .examples = {{u"on"_s}}});
    addLabChange(registry, Kind::Chaos,
                 {.id = {},
                  .title = LabText::tr("Play random faults, or a script of faults"),
                  .description = LabText::tr("They continue in the background until 'samsa cluster heal'."),
                  .parameters = {{.name = u"file"_s,
                                  .type = Parameter::Type::File,
                                  .help = LabText::tr("A .faults file."),
                                  .positional = true},
                                 {.name = u"seed"_s, .help = LabText::tr("The same seed gives the same schedule.")}},
                  .examples = {{u"--seed"_s, u"7"_s}, {u"failover.faults"_s}}});
}

void declareTimeChanges(operations::Registry& registry) {
    using Kind = LabAction::Kind;
    const auto tag = labWord(u"tag"_s, LabText::tr("The snapshot's name."));
    const QList<QStringList> tagExample{{u"seeded"_s}};
    addLabChange(registry, Kind::Snapshot,
                 {.id = {},
                  .title = LabText::tr("Take a snapshot of a local cluster"),
                  .description = LabText::tr("It has the messages, offsets, schemas, ACLs and the clock."),
                  .parameters = {tag},
                  .examples = tagExample});
    addLabChange(registry, Kind::DeleteSnapshot,
                 {.id = {}, .title = LabText::tr("Delete a snapshot"), .parameters = {tag}, .examples = tagExample});
    addLabChange(registry, Kind::Rewind,
                 {.id = {},
                  .title = LabText::tr("Rewind a local cluster to a snapshot"),
                  .description = LabText::tr("Connected clients carry on; those that need a restart are named."),
                  .parameters = {tag},
                  .examples = tagExample});
    addLabChange(
        registry, Kind::Fork,
        {.id = {},
         .title = LabText::tr("Start a new cluster from a snapshot"),
         .parameters = {{.name = u"tag"_s,
                         .help = LabText::tr("The snapshot. NAME@TAG names the cluster and its snapshot at once."),
                         .required = true},
                        labWord(u"new"_s, LabText::tr("The name of the new cluster."))},
         .examples = {{u"--tag"_s, u"seeded"_s, u"scratch"_s}}});
    auto advance = labWord(u"action"_s, LabText::tr("The clock only goes forward."));
    advance.choices = QStringList{u"advance"_s};
    addLabChange(registry, Kind::Advance,
                 {.id = {},
                  .title = LabText::tr("Age the data of a local cluster"),
                  .description = LabText::tr("It returns when retention, compaction and expiry have run."),
                  .parameters = {advance, labWord(u"duration"_s, LabText::tr("How much: 90m, 12h or 8d."))},
                  .examples = {{u"advance"_s, u"8d"_s}}});
    auto topic = labWord(u"topic"_s, LabText::tr("A topic whose cleanup.policy has compact."));
    topic.completion = operations::Parameter::Names::Topics;
    addLabChange(registry, Kind::Compact,
                 {.id = {},
                  .title = LabText::tr("Compact a topic of a local cluster now"),
                  .parameters = {topic},
                  .examples = {{u"prices"_s}}});
}

} // namespace

operations::ChangeType LabAction::type() {
    operations::ChangeType type{.kinds = {}, .needs = {.localCluster = true}};
    for (const auto& words : kLabKinds)
        type.kinds.append({QLatin1String(words.stored), LabText::tr(words.title)});
    return type;
}

QString LabAction::auditKind() const {
    return QLatin1String(labWordsOf(kind).stored);
}

Result<LabAction> LabAction::fromJson(const QJsonObject& json) {
    const auto* found = std::ranges::find_if(
        kLabKinds, [&json](const auto& words) { return json[u"kind"] == QLatin1String(words.stored); });
    if (found == kLabKinds.end() || json[u"cluster"].toString().isEmpty())
        return fail(ErrorCode::Corrupt, json[u"kind"].toString(), LabText::tr("the stored change is incomplete"));
    return LabAction{static_cast<Kind>(found - kLabKinds.begin()), json[u"cluster"].toString(),
                     json[u"words"].toVariant().toStringList(), json[u"script"].toString()};
}

QJsonObject LabAction::toJson() const {
    return {{u"kind"_s, auditKind()},
            {u"cluster"_s, cluster},
            {u"words"_s, QJsonArray::fromStringList(words)},
            {u"script"_s, script}};
}

QList<QStringList> LabAction::commands() const {
    QStringList command{u"cluster"_s, QLatin1String(labWordsOf(kind).verb), cluster};
    if (kind == Kind::Fork)
        return {command.first(2) << cluster + u'@' + words.value(0) << words.value(1)};
    if (kind == Kind::Advance)
        command << u"advance"_s;
    if (kind == Kind::Chaos && !script.isEmpty())
        command << u"<script.faults>"_s;
    if (kind == Kind::Chaos && !words.isEmpty())
        command << u"--seed"_s;
    return {command + words};
}

Result<operations::Plan> LabAction::plan(operations::Context& context) const {
    // The lock and the audit entry are those of the context's cluster.
    if (const auto own = TRY(labClusterOf(context)); own != cluster)
        return fail(ErrorCode::Refused, own, LabText::tr("this change was made for the cluster %1").arg(cluster));
    return planLabAction(*this, context);
}

Result<QString> LabAction::apply(const client::ApprovedPlan&, operations::Context& context) const {
    const auto call = TRY(callOf(*this, context));
    return outcomeOf(*this, TRY(callLab(cluster, call.name, call.arguments)));
}

/// The lab answers a call only once it has taken effect.
Result<operations::Verified> LabAction::verify(const operations::Plan&, operations::Context&) const {
    return operations::Verified{{}, true};
}

void declareLabAction(operations::Registry& registry) {
    registry.addChange<LabAction>();
    declareFaultChanges(registry);
    declareTimeChanges(registry);
}

} // namespace models::lab
