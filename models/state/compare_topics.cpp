#include "models/changes/cluster_reads.h"
#include "models/providers/provider_admin.h"
#include "models/state/comparison.h"
#include "models/state/text.h"
#include "models/topics/add_partitions.h"
#include "models/topics/alter_config.h"
#include "models/topics/create_topic.h"
#include "models/topics/delete_topic.h"

namespace models::state {
namespace {

using namespace Qt::StringLiterals;

/// Kafka Streams creates these by itself and keeps an application's state in them.
bool isStreamsTopic(const QString& name) {
    return name.endsWith(u"-changelog") || name.endsWith(u"-repartition") ||
           name.endsWith(u"-subscription-registration-topic") || name.endsWith(u"-subscription-response-topic") ||
           (name.contains(u"-KTABLE-FK-JOIN-") && name.endsWith(u"-topic"));
}

/// Kafka treats dots and underscores in names as the same.
QString metricNameOf(QString topic) {
    return topic.replace(u'.', u'_');
}

/// Whether one of the changes decides which messages are kept. A broker's names for these begin with "log.".
bool changesWhatIsKept(const QList<client::ConfigChange>& settings) {
    static const QStringList names{u"cleanup.policy"_s, u"retention.ms"_s, u"retention.bytes"_s};
    return std::ranges::any_of(settings, [](const client::ConfigChange& setting) {
        return names.contains(setting.name.startsWith(u"log.") ? setting.name.sliced(4) : setting.name);
    });
}

class TopicComparer {
public:
    explicit TopicComparer(Comparison& comparison)
        : m_comparison(comparison)
        , m_declared(*comparison.declared.topics)
        , m_actual(*comparison.actual.state.topics)
        , m_brokers(static_cast<int>(comparison.actual.metadata.brokers.size())) {
        for (const auto& topic : comparison.actual.metadata.topics)
            m_byMetricName.insert(metricNameOf(topic.name), topic.name);
        for (const auto& change : comparison.stages.value(Stage::BrokerSettings))
            if (const auto* alter = change.as<topics::AlterConfig>())
                m_changesDefaultRetention = m_changesDefaultRetention || changesWhatIsKept(alter->changes);
    }

    Result<void> compare() {
        const QSet<QString> hidden = TRY(hiddenTopics());
        for (const auto& [name, topic] : m_declared.asKeyValueRange()) {
            if (!m_comparison.manages(name))
                continue;
            const auto present = m_actual.constFind(name);
            const bool needsSettings = present == m_actual.cend() || topic.config.has_value();
            if (needsSettings && m_comparison.isUnreadable(Kind::Topics, name, topic.line))
                continue;
            if (hidden.contains(name))
                m_comparison.add({.action = Difference::Action::Unknown,
                                  .name = name,
                                  .note = Text::tr("This login is not allowed to describe the topic."),
                                  .line = topic.line});
            else if (present == m_actual.cend())
                create(name, topic);
            else
                update(name, topic, *present);
        }
        for (const auto& [name, topic] : m_actual.asKeyValueRange()) {
            if (m_declared.contains(name) || !m_comparison.manages(name))
                continue;
            Difference difference{.name = name, .actual = shapeOfTopic(topic.partitions, topic.replicas)};
            if (isStreamsTopic(name))
                difference.note = Text::tr("Kafka Streams may keep state in it, so it is never pruned.");
            if (m_comparison.unlisted(difference))
                m_comparison.addChange(Stage::OldTopics, topics::DeleteTopic{name});
        }
        return {};
    }

private:
    /// The declared topics that are not listed because the login may not describe them.
    Result<QSet<QString>> hiddenTopics() {
        QStringList unlisted = m_declared.keys();
        unlisted.removeIf(
            [this](const QString& name) { return !m_comparison.manages(name) || m_actual.contains(name); });
        return hiddenAmong(m_comparison.context, m_comparison.actual, unlisted);
    }

    [[nodiscard]] Difference countDifference(const QString& name, const QString& property, int actual,
                                             int declared) const {
        return {.name = name,
                .property = property,
                .actual = actual > 0 ? QString::number(actual) : QString(),
                .declared = QString::number(declared),
                .line = m_comparison.lineOf(Kind::Topics, name, property)};
    }

    void create(const QString& name, const Topic& topic) {
        // The provider would add its prefix, and the next comparison would offer to prune the topic that it created.
        const auto rules = providers::providerOf(m_comparison.context).topicRules();
        if (rules && !name.startsWith(rules->prefix)) {
            m_comparison.impossible({.name = name, .line = topic.line},
                                    Text::tr("On this %1 plan, the file must give the topic's whole name, %2.")
                                        .arg(rules->provider, rules->prefix + name),
                                    {}, name);
            return;
        }
        if (const QString other = m_byMetricName.value(metricNameOf(name)); !other.isEmpty()) {
            m_comparison.impossible(
                {.name = name, .line = topic.line},
                Text::tr("Kafka refuses a name that differs from %1 only in dots and underscores.").arg(other), {},
                name);
            return;
        }
        m_byMetricName.insert(metricNameOf(name), name);
        client::NewTopic created{name, topic.partitions, std::min(topic.replicas, m_brokers), {}};
        if (topic.replicas > m_brokers)
            m_comparison.impossible(countDifference(name, u"replicas"_s, 0, topic.replicas),
                                    Text::tr("The cluster has only %n running broker(s).", nullptr, m_brokers),
                                    Text::tr("Replicas are lowered to the number of brokers for %1."), name);
        QStringList parts{
            shapeOfTopic(topic.partitions, m_comparison.options.fit ? created.replicationFactor : topic.replicas)};
        const auto settings =
            compareOverrides(m_comparison, {client::ResourceKind::Topic, name}, topic.config.value_or(Settings()),
                             nullptr, created.replicationFactor > 0 ? created.replicationFactor : m_brokers);
        for (const auto& setting : settings) {
            created.configs.insert(setting.name, setting.value);
            parts.append(setting.name + u'=' + setting.value);
        }
        m_comparison.add(
            {.action = Difference::Action::Create, .name = name, .declared = parts.join(u", "), .line = topic.line});
        m_comparison.addChange(Stage::NewTopics, topics::CreateTopic{created});
    }

    void update(const QString& name, const Topic& topic, const Topic& present) {
        const Difference partitions = countDifference(name, u"partitions"_s, present.partitions, topic.partitions);
        if (topic.partitions > present.partitions) {
            m_comparison.add(partitions);
            m_comparison.addChange(Stage::Partitions, topics::AddPartitions{name, topic.partitions});
        } else if (topic.partitions > 0 && topic.partitions < present.partitions) {
            m_comparison.impossible(partitions, Text::tr("Kafka cannot remove partitions."),
                                    Text::tr("These topics keep their additional partitions: %1."), name);
        }
        if (topic.replicas > 0 && topic.replicas != present.replicas)
            m_comparison.impossible(countDifference(name, u"replicas"_s, present.replicas, topic.replicas),
                                    Text::tr("This would move data. Assign the topic's partitions first."),
                                    Text::tr("These topics keep their number of replicas: %1."), name);
        if (!topic.config || !present.config)
            return;
        const client::ConfigResource resource{client::ResourceKind::Topic, name};
        const auto settings =
            compareOverrides(m_comparison, resource, *topic.config, &*present.config, present.replicas);
        // Each step is planned against the cluster as it is now, so neither would count what the two delete together.
        if (m_changesDefaultRetention && changesWhatIsKept(settings))
            m_comparison.impossible(
                {.name = name, .line = topic.line},
                Text::tr("Its retention changes together with the brokers', so the plan cannot "
                         "tell which messages would be lost. Apply topics and settings separately."),
                {}, name);
        if (!settings.isEmpty())
            m_comparison.addChange(Stage::TopicSettings, topics::AlterConfig{resource, settings});
    }

    Comparison& m_comparison;
    const QMap<QString, Topic>& m_declared;
    const QMap<QString, Topic>& m_actual;
    int m_brokers;
    bool m_changesDefaultRetention = false;
    QHash<QString, QString> m_byMetricName;
};

} // namespace

QString shapeOfTopic(int partitions, int replicas) {
    QStringList parts;
    if (partitions > 0)
        parts.append(changes::partitionCount(partitions));
    if (replicas > 0)
        parts.append(Text::tr("%n replica(s)", nullptr, replicas));
    return parts.isEmpty() ? Text::tr("the broker's defaults") : parts.join(u", ");
}

Result<void> compareTopics(Comparison& comparison) {
    return TopicComparer(comparison).compare();
}

} // namespace models::state
