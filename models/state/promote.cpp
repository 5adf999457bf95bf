#include "models/state/promote.h"

#include "models/access/names.h"
#include "models/changes/affected.h"
#include "models/changes/cluster_reads.h"
#include "models/operations/harm.h"
#include "models/operations/operation.h"
#include "models/state/apply_state.h"
#include "models/state/cluster_pair.h"
#include "models/state/comparison.h"
#include "models/state/text.h"
#include "models/topics/setting_guide.h"

namespace models::state {
namespace {

using namespace Qt::StringLiterals;

constexpr int kUsualReplicas = 3;

QStringList referencesOf(const Subject& subject) {
    QStringList names;
    for (const auto& version : subject.versions)
        for (const auto& reference : version.references)
            names.append(reference.subject);
    return names;
}

bool hasBrokerDown(const client::ClusterMetadata& metadata) {
    QSet<int> absent;
    for (const auto& topic : metadata.topics)
        for (const auto& partition : topic.partitions)
            absent.unite({partition.replicas.cbegin(), partition.replicas.cend()});
    for (const auto& broker : metadata.brokers)
        absent.remove(broker.id);
    return !absent.isEmpty();
}

/// Reads from the source what a promotion brings, and nothing else.
class PromotedReader {
public:
    PromotedReader(const Promote& change, operations::Context& source)
        : m_change(change)
        , m_source(source)
        , m_sourceName(source.cluster().name) {}

    Result<ClusterState> read() {
        ClusterState state;
        if (m_change.kind == Kind::Topics)
            state.topics = {{m_change.name, TRY(readTopic())}};
        if (m_change.kind == Kind::Acls || m_change.withAcls)
            state.acls = TRY(readPromotedAcls());
        if (m_change.kind == Kind::Schemas || m_change.withSchemas)
            state.schemas = Schemas{{}, TRY(readSubjects())};
        return state;
    }

private:
    [[nodiscard]] std::unexpected<Error> unread(const QString& reason) const {
        return fail(ErrorCode::Refused, m_change.name,
                    Text::tr("it could not be read completely on %1: %2").arg(m_sourceName, reason));
    }

    Result<Reading> readPart(Kind kind, const QStringList& prefixes) {
        Reading reading = TRY(readCluster(m_source, {{kind}, prefixes}));
        if (const QString reason = reading.unreadable.value(lineKey(kind, {})); !reason.isEmpty())
            return unread(reason);
        if (!reading.state.has(kind))
            return fail(ErrorCode::NotFound, m_change.name,
                        (kind == Kind::Acls ? Text::tr("%1 has no authorizer, so it has no ACLs")
                                            : Text::tr("%1 has no schema registry"))
                            .arg(m_sourceName));
        return reading;
    }

    Result<Topic> readTopic() {
        const QString& name = m_change.name;
        const Reading reading = TRY(readPart(Kind::Topics, {name}));
        if (const QString reason = reading.unreadable.value(lineKey(Kind::Topics, name)); !reason.isEmpty())
            return unread(reason);
        if (reading.state.topics->contains(name))
            return reading.state.topics->value(name);
        if (changes::topicIn(reading.metadata, name) != nullptr)
            return fail(ErrorCode::Refused, name, Text::tr("it is an internal topic, which its own program creates"));
        if (!TRY(hiddenAmong(m_source, reading, {name})).isEmpty())
            return unread(Text::tr("this login is not allowed to describe it"));
        return fail(ErrorCode::NotFound, name, Text::tr("%1 has no such topic").arg(m_sourceName));
    }

    [[nodiscard]] bool isPromoted(const client::AclRule& rule) const {
        if (m_change.kind == Kind::Topics)
            return namesTopics(rule) && rule.pattern == client::AclPattern::Literal && rule.name == m_change.name;
        return rule.principal == m_change.name && (m_change.resource.isEmpty() || rule.name == m_change.resource);
    }

    Result<QList<client::AclRule>> readPromotedAcls() {
        auto rules = TRY(readPart(Kind::Acls, {})).state.acls.value_or(QList<client::AclRule>());
        rules.removeIf([this](const client::AclRule& rule) { return !isPromoted(rule); });
        if (rules.isEmpty() && m_change.kind == Kind::Acls)
            return fail(ErrorCode::NotFound, m_change.name, Text::tr("%1 has no such ACLs").arg(m_sourceName));
        return rules;
    }

    Result<QStringList> promotedSubjects(const Reading& reading) {
        if (m_change.kind == Kind::Schemas)
            return QStringList{m_change.name};
        if (reading.state.hasGap(Kind::Schemas))
            return unread(reading.state.gaps.first().text.chopped(1));
        const auto metadata = TRY(changes::metadataOf(m_source));
        const auto isTopic = [&metadata](const QString& name) { return changes::topicIn(metadata, name) != nullptr; };
        QStringList names = reading.state.schemas->subjects->keys();
        names.removeIf([&](const QString& name) { return registry::topicOfSubject(name, isTopic) != m_change.name; });
        return names;
    }

    Result<Subject> subjectIn(const Reading& reading, const QString& name) const {
        if (const QString reason = reading.unreadable.value(lineKey(Kind::Schemas, name)); !reason.isEmpty())
            return unread(reason);
        if (!reading.state.schemas->subjects->contains(name))
            return fail(ErrorCode::NotFound, name, Text::tr("%1 has no such subject").arg(m_sourceName));
        return reading.state.schemas->subjects->value(name);
    }

    Result<QMap<QString, Subject>> readSubjects() {
        const Reading reading = TRY(readPart(Kind::Schemas, {m_change.name}));
        QMap<QString, Subject> promoted;
        QStringList referenced;
        for (const auto& name : TRY(promotedSubjects(reading))) {
            promoted.insert(name, TRY(subjectIn(reading, name)));
            referenced += referencesOf(promoted.value(name));
        }
        QMap<QString, Subject> known = promoted;
        while (!referenced.isEmpty())
            if (const QString name = referenced.takeLast(); !known.contains(name)) {
                known.insert(name, TRY(subjectIn(TRY(readPart(Kind::Schemas, {name})), name)));
                referenced += referencesOf(known.value(name));
            }
        return withReferenced(promoted, known);
    }

    /// Adds the versions that the subjects refer to, and the earlier ones of those. Newer ones are not needed.
    static QMap<QString, Subject> withReferenced(QMap<QString, Subject> subjects, const QMap<QString, Subject>& known) {
        QList<registry::SchemaDraft> open;
        for (const auto& subject : std::as_const(subjects))
            open += subject.versions;
        while (!open.isEmpty())
            for (const auto version = open.takeLast(); const auto& reference : version.references) {
                const Subject whole = known.value(reference.subject);
                const qsizetype count = whole.numbers.indexOf(reference.version) + 1;
                if (count <= subjects.value(reference.subject).versions.size())
                    continue;
                subjects.insert(reference.subject, {{}, whole.versions.first(count), whole.numbers.first(count)});
                open += whole.versions.first(count);
            }
        return subjects;
    }

    const Promote& m_change;
    operations::Context& m_source;
    const QString m_sourceName;
};

/// A topic with a replica on each broker of a small source says nothing about how many it needs on a larger cluster.
Result<int> replicasOfNewTopic(const Topic& topic, operations::Context& source, const client::ClusterMetadata& target) {
    const bool isLimitedBySource = topic.replicas >= TRY(changes::metadataOf(source)).brokers.size();
    const int wanted = isLimitedBySource ? std::max(topic.replicas, kUsualReplicas) : topic.replicas;
    const auto brokers = static_cast<int>(target.brokers.size());
    if (wanted > brokers && hasBrokerDown(target))
        return fail(ErrorCode::Refused, {},
                    Text::tr("a broker is down, so the topic would get too few replicas; wait for the broker, or "
                             "choose their number (--replicas)"));
    return std::max(topic.replicas, std::min(wanted, brokers)); // The drift lowers the source's number, and says so.
}

/// With fewer than three replicas, min.insync.replicas has to be 1. That must not weaken a topic that has more here.
/// Returns whether the setting was left out of `promoted`.
bool keepMinInSync(Topic& promoted, int sourceReplicas, const Topic& here) {
    const QString name = u"min.insync.replicas"_s;
    const Settings own = here.config.value_or(Settings());
    if (!promoted.config || promoted.config->value(name) != u"1" || own.value(name) == u"1" ||
        sourceReplicas >= std::min(kUsualReplicas, here.replicas))
        return false;
    if (own.contains(name))
        promoted.config->insert(name, own.value(name));
    else
        promoted.config->remove(name);
    return true;
}

/// The plan gives a setting as the comparison does: with its unit, and with the default that applies now.
void showSettingAsCompared(Difference& difference, const Reading& actual) {
    const QString& name = difference.property;
    if (!actual.topicSettings.contains(name))
        return;
    if (difference.actual.isEmpty())
        difference.actual = actual.topicDefaults.value(name);
    for (QString* value : {&difference.actual, &difference.declared})
        if (!value->isEmpty())
            *value = topics::settingShown(name, *value);
}

Result<Drift> driftOfTopic(const Promote& change, ClusterState declared, operations::Context& source,
                           operations::Context& context) {
    const QString name = declared.topics->firstKey();
    Reading actual = TRY(readCluster(context, {{Kind::Topics}, {name}}, &declared));
    if (actual.state.topics)
        actual.state.topics->removeIf([&name](const auto& each) { return each.key() != name; });
    Topic& topic = declared.topics->first();
    const bool isNew = changes::topicIn(actual.metadata, name) == nullptr;
    if (change.replicas > 0 && !isNew)
        return fail(ErrorCode::Invalid, u"--replicas"_s,
                    Text::tr("it applies only to a new topic, and %1 exists").arg(name));
    const int sourceReplicas = topic.replicas;
    if (change.replicas > 0)
        topic.replicas = change.replicas;
    else if (isNew)
        topic.replicas = TRY(replicasOfNewTopic(topic, source, actual.metadata));
    const Topic here = actual.state.topics.value_or(QMap<QString, Topic>()).value(name, {.replicas = topic.replicas});
    const bool keepsMinInSync = keepMinInSync(topic, sourceReplicas, here);
    const ApplyOptions options{.prune = change.prune, .fit = true, .hasPlugins = !context.cluster().local};
    Drift drift = TRY(driftOfKind(context, Kind::Topics, declared, actual, options));
    for (auto& difference : drift.differences)
        showSettingAsCompared(difference, actual);
    if (keepsMinInSync)
        drift.notes.append(Text::tr("min.insync.replicas=1 is left out, because %1 has more replicas here.").arg(name));
    return drift;
}

/// ACLs and schemas are only added, so whatever else the target has does not count.
Result<Drift> additionsOf(Kind kind, const ClusterState& declared, operations::Context& context) {
    const QStringList prefixes = kind == Kind::Schemas ? declared.schemas->subjects->keys() : QStringList();
    if (kind == Kind::Schemas ? prefixes.isEmpty() : declared.acls->isEmpty())
        return Drift();
    const Reading actual = TRY(readCluster(context, {{kind}, prefixes}, &declared));
    Drift drift = TRY(driftOfKind(context, kind, declared, actual));
    drift.differences.removeIf([](const Difference& each) { return each.action == Difference::Action::Unlisted; });
    return drift;
}

Result<Drift> promotedDrift(const Promote& change, const ClusterState& declared, operations::Context& source,
                            operations::Context& context) {
    Drift all;
    for (const Kind kind : {Kind::Topics, Kind::Schemas, Kind::Acls}) { // This is the order of the changes.
        if (!declared.has(kind))
            continue;
        const Drift drift = TRY(kind == Kind::Topics ? driftOfTopic(change, declared, source, context)
                                                     : additionsOf(kind, declared, context));
        all.differences += drift.differences;
        all.changes += drift.changes;
        all.notes += drift.notes;
    }
    return all;
}

QStringList keptSettings(const Drift& drift, const QString& source) {
    QStringList names;
    for (const auto& each : drift.differences)
        if (each.action == Difference::Action::Unlisted)
            names.append(each.property);
    if (names.isEmpty())
        return {};
    return {
        Text::tr("The topic keeps these settings, which it does not have on %1, unless you remove them (--prune): %2.")
            .arg(source, names.join(u", "))};
}

Result<operations::Change> makePromote(const operations::Arguments& arguments, operations::Context&) {
    Promote change{arguments.text(u"source"_s),     kindWithId(arguments.text(u"kind"_s)).value_or(Kind::Topics),
                   arguments.text(u"name"_s),       arguments.text(u"resource"_s),
                   arguments.flag(u"same-names"_s), arguments.flag(u"with-schemas"_s),
                   arguments.flag(u"with-acls"_s),  arguments.flag(u"prune"_s),
                   arguments.integer(u"replicas"_s)};
    if (change.name.isEmpty())
        return fail(ErrorCode::Invalid, u"NAME"_s, Text::tr("it needs a value"));
    if (arguments.has(u"resource"_s) && (change.kind != Kind::Acls || change.resource.isEmpty()))
        return fail(ErrorCode::Invalid, u"--resource"_s, Text::tr("it needs a value, and applies only to --kind acls"));
    if (arguments.integer(u"replicas"_s, 1) < 1)
        return fail(ErrorCode::Invalid, u"--replicas"_s, Text::tr("it must be at least 1"));
    if (change.kind != Kind::Topics && (change.withSchemas || change.withAcls || change.prune || change.replicas > 0))
        return fail(ErrorCode::Invalid, u"--kind"_s,
                    Text::tr("--with-schemas, --with-acls, --prune and --replicas apply only to a topic"));
    if (change.kind == Kind::Acls)
        change.name = access::principalOf(change.name);
    return change;
}

} // namespace

operations::ChangeType Promote::type() {
    return {{{u"Promote"_s, Text::tr("Promote")}}, {.kafka = true}};
}

QJsonObject Promote::toJson() const {
    return {{u"kind"_s, u"Promote"_s}, {u"source"_s, source},       {u"of"_s, idOf(kind)},       {u"name"_s, name},
            {u"resource"_s, resource}, {u"sameNames"_s, sameNames}, {u"schemas"_s, withSchemas}, {u"acls"_s, withAcls},
            {u"prune"_s, prune},       {u"replicas"_s, replicas}};
}

Result<Promote> Promote::fromJson(const QJsonObject& json) {
    return Promote{json[u"source"].toString(),  kindWithId(json[u"of"].toString()).value_or(Kind::Topics),
                   json[u"name"].toString(),    json[u"resource"].toString(),
                   json[u"sameNames"].toBool(), json[u"schemas"].toBool(),
                   json[u"acls"].toBool(),      json[u"prune"].toBool(),
                   json[u"replicas"].toInt(-1)};
}

QList<QStringList> Promote::commands() const {
    QStringList words{u"state"_s, u"promote"_s, name, u"--source"_s, source};
    if (kind != Kind::Topics)
        words << u"--kind"_s << idOf(kind);
    if (!resource.isEmpty())
        words << u"--resource"_s << resource;
    if (replicas > 0)
        words << u"--replicas"_s << QString::number(replicas);
    for (const auto& [isSet, option] :
         {std::pair(withSchemas, u"--with-schemas"_s), std::pair(withAcls, u"--with-acls"_s),
          std::pair(prune, u"--prune"_s), std::pair(sameNames, u"--same-names"_s)})
        if (isSet)
            words << option;
    return {words};
}

Result<operations::Plan> Promote::plan(operations::Context& context) const {
    ClusterPair pair = TRY(pairWith(context, source, sameNames));
    const QString from = pair.source.cluster().name;
    const QString to = context.cluster().name;
    const ClusterState declared = pair.declaredBy(TRY(PromotedReader(*this, pair.source).read()));
    if (declared.topics && declared.topics->isEmpty())
        return fail(ErrorCode::Refused, name,
                    Text::tr("it has no counterpart in the mirror between %1 and %2; to promote it under its own name, "
                             "compare the same names (--same-names)")
                        .arg(from, to));
    const Drift drift = TRY(promotedDrift(*this, declared, pair.source, context));
    if (const QStringList obstacles = obstaclesOf(drift); !obstacles.isEmpty())
        return fail(ErrorCode::Refused, {}, obstacles.join(u'\n'));
    const QStringList kept = keptSettings(drift, from);
    if (drift.changes.isEmpty()) {
        const QStringList why{Text::tr("%1 already has all that can be promoted from %2.").arg(to, from)};
        return fail(ErrorCode::NothingToDo, name, (why + kept + drift.notes).join(u' ').chopped(1));
    }

    operations::Plan plan = TRY(planDrift(context, drift, commands().first()));
    const QString what = kind == Kind::Acls ? Text::tr("the ACLs of %1").arg(access::shown(name)) : name;
    plan.title = Text::tr("Promote %1 to %2").arg(what, to);
    plan.action = Text::tr("Promote");
    plan.doneText = Text::tr("Promoted %1 to %2").arg(what, to);
    plan.headline =
        plan.losses.isEmpty()
            ? Text::tr("%1 will get %2 from %3. No messages are copied.").arg(to, what, from)
            : Text::tr("%1 will get the settings of %2 from %3, and data will be lost.").arg(to, what, from);
    plan.subject = kind == Kind::Topics ? declared.topics->firstKey() : access::shown(name);
    if (kind == Kind::Topics)
        plan.result = changes::topicLink(plan.subject);
    plan.consequences += kept;
    if (!plan.losses.isEmpty() && !operations::kindsOf(plan.harms).contains(operations::HarmKind::DataLoss))
        plan.harms.append({operations::HarmKind::DataLoss,
                           Text::tr("The settings from %1 remove messages that %2 keeps now.").arg(from, to)});
    plan.warnings = drift.notes + plan.warnings;
    return plan;
}

// The plan replaces this change with the batch of its steps, so the pipeline never calls these two.
Result<QString> Promote::apply(const client::ApprovedPlan&, operations::Context&) const {
    return fail(ErrorCode::Internal, {}, Text::tr("the promotion has not been planned"));
}

Result<operations::Verified> Promote::verify(const operations::Plan&, operations::Context&) const {
    return fail(ErrorCode::Internal, {}, Text::tr("the promotion has not been planned"));
}

void declarePromote(operations::Registry& registry) {
    using operations::Parameter;
    const auto flag = [](const QString& name, const QString& help) {
        return Parameter{.name = name, .type = Parameter::Type::Flag, .help = help};
    };
    registry.addChange<Promote>();
    registry.add(
        {.id = u"state promote"_s,
         .title = Text::tr("Give this cluster a topic, a subject or ACLs of another one"),
         .description = Text::tr("It copies no messages, and changes only what you name. `samsa mirror compare` lists "
                                 "how any two clusters differ."),
         .parameters = {{.name = u"name"_s,
                         .help = Text::tr("The topic, subject or principal on the source."),
                         .positional = true,
                         .required = true},
                        {.name = u"source"_s,
                         .help = Text::tr("The saved connection or local cluster that has it."),
                         .required = true,
                         .completion = Parameter::Names::Connections},
                        {.name = u"kind"_s,
                         .help = Text::tr("What to promote."),
                         .choices = {idOf(Kind::Topics), idOf(Kind::Schemas), idOf(Kind::Acls)},
                         .defaultValue = idOf(Kind::Topics)},
                        flag(u"with-schemas"_s, Text::tr("Also promote the subjects that are named after the topic.")),
                        flag(u"with-acls"_s, Text::tr("Also promote the ACLs that name exactly this topic.")),
                        flag(u"prune"_s, Text::tr("Remove the topic's settings that the source does not set.")),
                        {.name = u"replicas"_s,
                         .type = Parameter::Type::Integer,
                         .help = Text::tr(
                             "The replication factor of a new topic. Without it, the topic has the source's, or three "
                             "if the source has too few brokers for that.")},
                        {.name = u"resource"_s, .help = Text::tr("Promote only the principal's ACLs for this name.")},
                        flag(u"same-names"_s,
                             Text::tr("Keep the topic's name, even if MirrorMaker gives copies a prefix."))},
         .examples = {{u"refunds"_s, u"--source"_s, u"east"_s},
                      {u"orders"_s, u"--source"_s, u"staging"_s, u"--with-schemas"_s, u"--with-acls"_s},
                      {u"User:billing"_s, u"--kind"_s, u"acls"_s, u"--source"_s, u"staging"_s}},
         .change = makePromote});
}

} // namespace models::state
