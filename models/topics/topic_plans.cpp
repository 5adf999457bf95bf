#include "models/topics/topic_plans.h"

#include "models/base/format.h"
#include "models/base/names.h"
#include "models/changes/affected.h"
#include "models/changes/cluster_reads.h"
#include "models/operations/harm.h"
#include "models/operations/shell_text.h"
#include "models/topics/text.h"
#include "models/topics/topic_contents.h"

#include <future>

using namespace Qt::StringLiterals;

namespace models::topics {
namespace {

/// Asks about groups on threads of their own, so that a broker that hangs costs one timeout and not one per question.
/// Each thread has a copy of the plan's context, which remembers its answers.
class GroupLookup {
public:
    explicit GroupLookup(const operations::Context& context)
        : m_forReaders(context)
        , m_forVisibility(context)
        , m_readers(std::async(std::launch::async, [this] { changes::groupsOf(m_forReaders, {}); }))
        , m_visibility(std::async(std::launch::async, [this] { changes::groupVisibility(m_forVisibility); })) {}

    QStringList readersOf(const QString& topic) {
        m_readers.wait();
        return changes::groupsOf(m_forReaders, topic);
    }
    Certainty visibility() {
        m_visibility.wait();
        return changes::groupVisibility(m_forVisibility);
    }

private:
    operations::Context m_forReaders;
    operations::Context m_forVisibility;
    std::future<void> m_readers; ///< The futures come last, because destroying them waits for their threads.
    std::future<void> m_visibility;
};

std::shared_ptr<GroupLookup> groupLookup(operations::Context& context) {
    return context.once(u"topics/group-lookup"_s, [&context] { return std::make_shared<GroupLookup>(context); });
}

/// The number of offsets that the group has not passed, or nothing if a partition leaves that open.
std::optional<qint64> unreadBy(operations::Context& context, const QString& group, const QString& topic,
                               const TopicContents& contents) {
    const auto offsets = changes::groupOffsets(context, group, false);
    if (!offsets || !contents.messages().certainty.isExact())
        return std::nullopt;
    QHash<int, qint64> committed;
    for (const auto& each : *offsets)
        if (each.partition.topic == topic && !each.error)
            committed.insert(each.partition.partition, each.offset);
    if (committed.isEmpty())
        return std::nullopt;
    qint64 unread = 0;
    for (const auto& [id, partition] : contents.partitions.asKeyValueRange())
        unread += std::max<qint64>(0, partition.end - std::max(partition.first, committed.value(id)));
    return unread;
}

/// The rows stand for the plan's last warning.
void addReaders(operations::Context& context, const QString& topic, const QStringList& groups, operations::Plan& plan) {
    const auto state = findTopic(context, topic, {});
    const TopicContents contents = state ? contentsOf(context, *state) : TopicContents();
    for (const auto& group : groups) {
        auto reader = changes::affectedGroup(context, group);
        const auto unread = unreadBy(context, group, topic, contents);
        reader.effect += u' ' + (!unread        ? Text::tr("How much it has read is unknown.")
                                 : *unread == 0 ? Text::tr("It has read everything.")
                                                : Text::tr("It has up to %1 left to read.").arg(messagesText(*unread)));
        reader.isHarmed = reader.isHarmed || unread != 0;
        reader.replaces = plan.warnings.last();
        plan.affected.append(reader);
    }
}

} // namespace

Result<client::TopicState> findTopic(operations::Context& context, const QString& name, const QString& what) {
    const auto metadata = TRY(changes::metadataOf(context));
    if (const auto* topic = changes::topicIn(metadata, name))
        return *topic;
    return fail(ErrorCode::NotFound, what,
                changes::topicVisibility(context).isExact()
                    ? Text::tr("there is no such topic")
                    : Text::tr("there is no such topic, or this login is not allowed to describe it"));
}

std::optional<QString> topicSetting(operations::Context& context, const QString& topic, const QString& name) {
    const auto entries = changes::settingsOf(context, {client::ResourceKind::Topic, topic});
    for (const auto& entry : entries.value_or(QList<client::ConfigEntry>()))
        if (entry.name == name)
            return entry.value;
    return std::nullopt;
}

void startLookingForReaders(operations::Context& context) {
    groupLookup(context);
}

void warnOfReaders(operations::Context& context, const QString& topic, operations::Plan& plan) {
    const auto lookup = groupLookup(context);
    const auto groups = lookup->readersOf(topic);
    const QString names = groups.join(u", ");
    if (groups.size() == 1)
        plan.warnings.append(Text::tr("1 group reads it: %1").arg(names));
    else if (!groups.isEmpty())
        plan.warnings.append((groups.size() >= kReadersListedMax ? Text::tr("At least %1 groups read it: %2")
                                                                 : Text::tr("%1 groups read it: %2"))
                                 .arg(format::count(groups.size()), names));
    if (!groups.isEmpty())
        addReaders(context, topic, groups, plan);
    if (groups.size() >= kReadersListedMax)
        plan.warnings.append(Text::tr("More groups than those listed may read it."));
    const auto visibility = lookup->visibility();
    // The assumption breaks when groups become hidden, but not when they become visible.
    const qint64 hidden = visibility.isExact() ? 0 : 1;
    plan.assumptions.append({u"groups-hidden"_s, QString::number(hidden),
                             hidden == 0 ? Text::tr("This login sees every group.")
                                         : Text::tr("Some groups may be hidden from this login."),
                             Text::tr("some groups can no longer be seen"), hidden});
    if (hidden > 0)
        plan.warnings.append(
            Text::tr("Groups that are not listed here may read it, because %1.").arg(visibility.reason));
}

void protectRegistryTopic(const QString& topic, operations::Plan& plan) {
    if (ownerOfTopic(topic) == TopicOwner::Registry)
        plan.harms.append({operations::HarmKind::Unreadable,
                           Text::tr("The schema registry keeps its schemas in this topic. Without them, messages that "
                                    "were written with a schema can no longer be decoded.")});
}

QString messagesText(qint64 count) {
    return count == 1 ? Text::tr("1 message") : Text::tr("%1 messages").arg(format::count(count));
}

QString deletionSentence(qint64 count) {
    return count == 1 ? Text::tr("1 message will be permanently deleted.")
                      : Text::tr("Up to %1 messages will be permanently deleted.").arg(format::count(count));
}

Figure allowingForCompaction(Figure messages, const QString& cleanupPolicy) {
    if (messages.certainty.isExact() && messages.value > 0 && cleanupPolicy.contains(u"compact"))
        messages.certainty = Certainty::atMost(Text::tr("compaction leaves gaps between offsets"));
    return messages;
}

QString topicOption(const QString& topic) {
    return u"--topic "_s + operations::shellQuoted(QString(topic).replace(u'.', u"\\."_s));
}

operations::Parameter topicParameter(const QString& help, bool repeated) {
    return {.name = u"topic"_s,
            .help = help,
            .positional = true,
            .required = true,
            .repeated = repeated,
            .completion = operations::Parameter::Names::Topics};
}

} // namespace models::topics
