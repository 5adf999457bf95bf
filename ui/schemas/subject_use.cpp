#include "ui/schemas/subject_use.h"

#include "models/base/task.h"
#include "models/registry/schema_fields.h"
#include "models/session/cluster_session.h"

namespace ui::schemas {

using models::registry::shortList;
using models::registry::TopicSample;

QString SubjectReaders::describe(int earlier, bool harmsEarlier, int later, bool harmsLater) const {
    const QString groups = shortList(topicsByGroup.keys());
    if (harmsEarlier && harmsLater)
        return SubjectUse::tr("With either version, %1 may fail to read some messages.").arg(groups);
    if (harmsEarlier)
        return SubjectUse::tr("Update %1 from version %2 before producers switch.")
            .arg(groups, QString::number(earlier));
    return SubjectUse::tr("With version %2, %1 may fail to read older messages.").arg(groups, QString::number(later));
}

QString SubjectReaders::whyNoGroups() const {
    if (topics.isEmpty())
        return SubjectUse::tr("No topic was found that uses this subject.");
    return (isComplete ? SubjectUse::tr("No consumer group reads %1.")
                       : SubjectUse::tr("Samsa cannot tell which consumer groups read %1."))
        .arg(shortList(topics));
}

QString SubjectReaders::doubt() const {
    if (topicsByGroup.isEmpty())
        return isComplete && !topics.isEmpty() ? SubjectUse::tr("Samsa cannot see consumers without a group.")
                                               : QString();
    QStringList sentences{SubjectUse::tr("Samsa cannot see which version a group's code uses.")};
    if (!isComplete)
        sentences.append(SubjectUse::tr("Samsa has not seen all consumer groups, so there may be others."));
    return sentences.join(u' ');
}

SubjectUse::SubjectUse(models::session::ClusterSession* session, QObject* parent)
    : QObject(parent)
    , m_session(session) {
    connect(session, &models::session::ClusterSession::groupsChanged, this, &SubjectUse::changed);
    connect(session, &models::session::ClusterSession::stateChanged, this, &SubjectUse::refresh);
}

void SubjectUse::setTopics(const QStringList& topics) {
    if (topics != m_topics) {
        m_topics = topics;
        refresh();
    }
}

void SubjectUse::refresh() {
    constexpr qsizetype kSampledMax = 6;
    m_samples.clear();
    m_sampled = m_topics.mid(0, kSampledMax);
    const QStringList own = m_sampled;
    const auto known = m_session->topics();
    for (const auto& name : known ? known->names(false) : QStringList()) {
        const auto isNamedAfter = [&name](const QString& topic) {
            return name.size() > topic.size() && name.startsWith(topic) && !name.at(topic.size()).isLetterOrNumber();
        };
        if (m_sampled.size() < kSampledMax && !own.contains(name) && std::ranges::any_of(own, isNamedAfter))
            m_sampled.append(name);
    }
    readNext();
    emit changed();
}

void SubjectUse::readNext() {
    const auto next = std::ranges::find_if(std::as_const(m_sampled),
                                           [this](const QString& each) { return !m_samples.contains(each); });
    if (m_isReading || next == m_sampled.cend())
        return;
    m_isReading = true;
    models::task::run(
        this,
        [connection = m_session->config().client, topic = *next] {
            return models::registry::sampleSchemaIds(connection, topic);
        },
        [this, topic = *next](const models::Result<TopicSample>& sample) {
            m_isReading = false;
            m_samples.insert(topic, sample);
            readNext();
            emit changed();
        },
        models::task::Lane::Blocking);
}

QList<TopicUse> SubjectUse::uses(const QList<models::registry::SchemaVersion>& versions) const {
    QStringList topics = m_topics + m_sampled;
    topics.removeDuplicates();
    QList<TopicUse> all;
    for (qsizetype i = 0; i < topics.size(); ++i) {
        TopicUse use{topics.at(i)};
        if (const auto sample = m_samples.constFind(use.topic); sample != m_samples.cend()) {
            use.sample = *sample;
            for (const auto& version : versions)
                if (const qint64 count = *sample ? (*sample)->countOf(version) : 0; count > 0)
                    use.counts.insert(version.version, count);
        }
        if (i < m_topics.size() || !use.counts.isEmpty())
            all.append(use);
    }
    return all;
}

SubjectReaders SubjectUse::readersOf(const QList<TopicUse>& uses) const {
    SubjectReaders readers;
    for (const auto& use : uses)
        readers.topics.append(use.topic);
    const auto groups = m_session->groups();
    if (!groups)
        return readers;
    readers.isComplete = groups->completeness.isExact() && !groups->pending;
    const QSet<QString> topics(readers.topics.cbegin(), readers.topics.cend());
    for (const auto& group : groups->groups) {
        if (group.error || group.pending)
            readers.isComplete = false;
        for (const auto& each : group.partitions) {
            const QString& topic = each.partition.topic;
            if (!group.isReplay && topics.contains(topic) && !readers.topicsByGroup[group.id].contains(topic))
                readers.topicsByGroup[group.id].append(topic);
        }
    }
    return readers;
}

} // namespace ui::schemas
