#include "models/lab/metadata_story.h"

#include "models/access/names.h"
#include "models/base/certainty.h"
#include "models/lab/engine_sentences.h"
#include "models/lab/lab_text.h"
#include "models/lab/metadata_fields.h"

namespace models::lab {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kFoldedPauseMsMax = 2000;
constexpr int kLeaderUnchanged = -2;
constexpr int kTopicResource = 2, kBrokerResource = 4, kGroupResource = 32;

/// A sentence that is translated when it is read. `source` comes from QT_TRANSLATE_NOOP.
template <class... Arguments>
MetadataEvent::Wording sentenceWith(const char* source, const Arguments&... arguments) {
    return [=](const MetadataEvent&) { return LabText::tr(source).arg(arguments...); };
}

/// "orders-1", "6 partitions of orders" or "38 partitions"
QString partitionsOfEvent(const MetadataEvent& event) {
    const auto count = static_cast<int>(event.partitions.size());
    if (count == 1)
        return event.partitions.first();
    return event.topic.isEmpty() ? LabText::tr("%Ln partition(s)", nullptr, count)
                                 : LabText::tr("%Ln partition(s) of %1", nullptr, count).arg(event.topic);
}

/// The same as sentenceWith(), with the event's partitions as the last argument.
template <class... Arguments>
MetadataEvent::Wording partitionSentence(const char* source, const Arguments&... arguments) {
    return [=](const MetadataEvent& event) { return LabText::tr(source).arg(arguments..., partitionsOfEvent(event)); };
}

QString topicCreationText(const QString& name, const MetadataEvent& event) {
    const auto count = static_cast<int>(event.partitions.size());
    return count == 0 ? LabText::tr("Topic %1 was created").arg(name)
                      : LabText::tr("Topic %1 was created with %Ln partition(s)", nullptr, count).arg(name);
}

void addPartitionTo(MetadataEvent& event, const QString& topic, const MetadataFields& fields) {
    event.topic = event.partitions.isEmpty() || event.topic == topic ? topic : QString();
    event.partitions.append(topic + u'-' + fields.text(u"partitionId"));
}

QString partitionKeyOf(const MetadataFields& fields) {
    return fields.text(u"topicId") + u' ' + fields.text(u"partitionId");
}

QString sortedIdsText(QList<int> ids) {
    std::ranges::sort(ids);
    QStringList texts;
    for (const int id : std::as_const(ids))
        texts.append(QString::number(id));
    return texts.join(u", ");
}

/// The engine hides the values of settings, because any of them may be a secret.
MetadataEvent::Wording settingWording(const MetadataFields& fields) {
    const QString name = fields.text(u"name"), owner = fields.text(u"resourceName");
    switch (fields.number(u"resourceType")) {
    case kTopicResource:
        return sentenceWith(QT_TRANSLATE_NOOP("Lab", "The setting %1 of topic %2 changed"), name, owner);
    case kBrokerResource:
        if (owner.isEmpty())
            return sentenceWith(QT_TRANSLATE_NOOP("Lab", "The setting %1 changed for all brokers"), name);
        return sentenceWith(QT_TRANSLATE_NOOP("Lab", "The setting %1 of broker %2 changed"), name, owner);
    case kGroupResource:
        return sentenceWith(QT_TRANSLATE_NOOP("Lab", "The setting %1 of group %2 changed"), name, owner);
    default:
        return {};
    }
}

MetadataEvent::Wording quotaWording(const MetadataFields& fields) {
    QStringList parts;
    for (const auto& part : fields.structures(u"entity")) {
        const QString name = part.text(u"entityName");
        parts.append(part.text(u"entityType") + u' ' + (name.isNull() ? u"<default>"_s : name));
    }
    const QString key = fields.text(u"key"), entity = parts.join(u", ");
    if (fields.text(u"remove") == u"true")
        return sentenceWith(QT_TRANSLATE_NOOP("Lab", "The quota %1 of %2 was removed"), key, entity);
    return sentenceWith(QT_TRANSLATE_NOOP("Lab", "The quota %1 of %2 was set to %3"), key, entity,
                        fields.text(u"value"));
}

/// For the records that need nothing from earlier ones. It is empty for other types.
MetadataEvent::Wording standaloneWording(const QString& type, const MetadataFields& fields) {
    const QString name = fields.text(u"name");
    if (type == u"ConfigRecord")
        return settingWording(fields);
    if (type == u"ClientQuotaRecord" && fields.has({u"key"_s}))
        return quotaWording(fields);
    if (name.isEmpty())
        return {};
    if (type == u"FeatureLevelRecord")
        return sentenceWith(QT_TRANSLATE_NOOP("Lab", "The feature %1 was set to level %2"), name,
                            fields.text(u"featureLevel"));
    if (type == u"UserScramCredentialRecord")
        return sentenceWith(QT_TRANSLATE_NOOP("Lab", "A password was set for user %1"), name);
    if (type == u"RemoveUserScramCredentialRecord")
        return sentenceWith(QT_TRANSLATE_NOOP("Lab", "A password of user %1 was removed"), name);
    return {};
}

} // namespace

bool MetadataEvent::matches(const QStringList& words) const {
    const QString said = words.isEmpty() ? QString() : sentence();
    return std::ranges::all_of(words, [&](const QString& word) {
        const auto hasWord = [&word](const QString& text) { return text.contains(word, Qt::CaseInsensitive); };
        return hasWord(said) || std::ranges::any_of(partitions, hasWord) ||
               std::ranges::any_of(records, hasWord, &MetadataRecord::type);
    });
}

void MetadataStory::closeFolds() {
    m_folds.clear();
    m_foldedPartitions.clear();
}

void MetadataStory::dropOldestEvents() {
    closeFolds();
    constexpr qsizetype kRecordsLeft = kRecordsMax * 9 / 10;
    while (m_keptRecords > kRecordsLeft && m_events.size() > 1)
        m_keptRecords -= m_events.takeFirst().records.size();
}

void MetadataStory::addEvent(const MetadataRecord& record, Wording wording, bool isTrouble) {
    closeFolds();
    fold({}, record, std::move(wording), isTrouble);
    closeFolds();
}

MetadataEvent& MetadataStory::fold(const QString& key, const MetadataRecord& record, Wording wording, bool isTrouble) {
    if (!m_folds.contains(key)) {
        m_folds.insert(key, m_events.size());
        m_events.append({m_events.isEmpty() ? 0 : m_events.last().number + 1, std::move(wording), isTrouble});
    }
    MetadataEvent& event = m_events[m_folds[key]];
    event.records.append(record);
    ++m_keptRecords;
    return event;
}

QString MetadataStory::topicOf(const MetadataFields& fields) const {
    const QString id = fields.text(u"topicId");
    return m_topicNames.value(id, id);
}

bool MetadataStory::addTopicRecord(const MetadataRecord& record, const MetadataFields& fields) {
    const auto creationOf = [](const QString& topic) { return u"created "_s + topic; };
    if (record.type == u"ConfigRecord") {
        const QString key = creationOf(fields.text(u"resourceName"));
        const bool isOfNewTopic = fields.number(u"resourceType") == kTopicResource && m_folds.contains(key) &&
                                  m_events[m_folds[key]].partitions.isEmpty();
        if (isOfNewTopic)
            fold(key, record, {});
        return isOfNewTopic;
    }
    if (!fields.has({u"topicId"_s}))
        return false;
    if (record.type == u"TopicRecord") {
        const QString name = fields.text(u"name");
        nameTopic(fields.text(u"topicId"), name);
        closeFolds();
        fold(creationOf(name), record, [name](const MetadataEvent& event) { return topicCreationText(name, event); });
        return true;
    }
    const QString topic = topicOf(fields);
    if (record.type == u"RemoveTopicRecord") {
        addEvent(record, sentenceWith(QT_TRANSLATE_NOOP("Lab", "Topic %1 was deleted"), topic));
        return true;
    }
    if (record.type != u"PartitionRecord")
        return record.type == u"PartitionChangeRecord" && addPartitionChange(record, fields);
    const bool existed = m_inSync.contains(partitionKeyOf(fields));
    m_inSync.insert(partitionKeyOf(fields), fields.numbers(u"isr").value_or(QList<int>()));
    if (existed) { // A rewind writes every partition again.
        const auto wording = partitionSentence(QT_TRANSLATE_NOOP("Lab", "The controller updated %1"));
        addPartitionTo(fold(u"rewritten"_s, record, wording), topic, fields);
        return true;
    }
    // A topic's first partitions are in the same batch as the topic, and so have its time.
    const QString creation = creationOf(topic), addition = u"added "_s + topic;
    const bool isOfNewTopic = m_folds.contains(creation) && m_events[m_folds[creation]].records[0].atMs == record.atMs;
    addPartitionTo(fold(isOfNewTopic ? creation : addition, record,
                        partitionSentence(QT_TRANSLATE_NOOP("Lab", "The controller added %1"))),
                   topic, fields);
    return true;
}

bool MetadataStory::addPartitionChange(const MetadataRecord& record, const MetadataFields& fields) {
    const QString partition = partitionKeyOf(fields);
    if (m_foldedPartitions.contains(partition))
        closeFolds();
    m_foldedPartitions.insert(partition);
    const qsizetype keptBefore = m_keptRecords;
    const auto say = [&](bool isTrouble, const char* source, const auto&... arguments) {
        const QString key = QStringList{QString::fromLatin1(source), arguments...}.join(u' ');
        addPartitionTo(fold(key, record, partitionSentence(source, arguments...), isTrouble), topicOf(fields), fields);
    };
    if (const auto replicas = fields.numbers(u"replicas"))
        say(false, QT_TRANSLATE_NOOP("Lab", "The replicas of %2 were assigned to brokers %1"),
            sortedIdsText(*replicas));
    if (const auto inSync = fields.numbers(u"isr")) {
        if (!m_inSync.contains(partition) && !inSync->isEmpty())
            say(false, QT_TRANSLATE_NOOP("Lab", "The in-sync replicas of %2 changed to %1"), sortedIdsText(*inSync));
        const QList<int> before = m_inSync.value(partition, *inSync);
        for (const int id : before)
            if (!inSync->contains(id))
                say(true, QT_TRANSLATE_NOOP("Lab", "Broker %1 left the in-sync replicas of %2"), QString::number(id));
        for (const int id : *inSync)
            if (!before.contains(id))
                say(false, QT_TRANSLATE_NOOP("Lab", "Broker %1 joined the in-sync replicas of %2"),
                    QString::number(id));
        m_inSync.insert(partition, *inSync);
    }
    const int leader = fields.number(u"leader", kLeaderUnchanged);
    m_leaderChanges += leader != kLeaderUnchanged ? 1 : 0;
    if (leader >= 0)
        say(false, QT_TRANSLATE_NOOP("Lab", "Broker %1 became the leader of %2"), QString::number(leader));
    else if (leader != kLeaderUnchanged)
        say(true, QT_TRANSLATE_NOOP("Lab", "No leader was left for %1"));
    if (m_keptRecords == keptBefore)
        say(false, QT_TRANSLATE_NOOP("Lab", "The controller updated %1"));
    return true;
}

bool MetadataStory::addBrokerRecord(const MetadataRecord& record, const MetadataFields& fields) {
    const QString& type = record.type;
    const bool isChange = type == u"BrokerRegistrationChangeRecord";
    const int fencing = isChange ? fields.number(u"fenced", 0) : 0;
    const bool isFenced = type == u"FenceBrokerRecord" || fencing > 0;
    const char* source = nullptr;
    if (isFenced)
        source = QT_TRANSLATE_NOOP("Lab", "Broker %1 was taken out of service (fenced)");
    else if (type == u"UnfenceBrokerRecord" || fencing < 0)
        source = QT_TRANSLATE_NOOP("Lab", "Broker %1 went into service (unfenced)");
    else if (isChange && fields.number(u"inControlledShutdown") > 0)
        source = QT_TRANSLATE_NOOP("Lab", "Broker %1 began a controlled shutdown");
    else if (isChange)
        source = QT_TRANSLATE_NOOP("Lab", "The registration of broker %1 changed");
    else if (type == u"RegisterBrokerRecord")
        source = QT_TRANSLATE_NOOP("Lab", "Broker %1 registered with the controller");
    else if (type == u"UnregisterBrokerRecord")
        source = QT_TRANSLATE_NOOP("Lab", "Broker %1 was removed from the cluster");
    else if (type == u"ProducerIdsRecord")
        source = QT_TRANSLATE_NOOP("Lab", "Broker %1 reserved a block of producer IDs");
    const int broker = fields.number(u"brokerId", fields.number(u"id"));
    if (source == nullptr || broker < 0)
        return false;
    m_fencings += isFenced ? 1 : 0;
    addEvent(record, sentenceWith(source, QString::number(broker)), isFenced);
    return true;
}

bool MetadataStory::addAclRecord(const MetadataRecord& record, const MetadataFields& fields) {
    const QString id = fields.text(u"id");
    if (record.type == u"RemoveAccessControlEntryRecord") {
        addEvent(record, [rule = m_acls.take(id)](const MetadataEvent&) {
            return rule ? LabText::tr("An ACL was deleted: %1").arg(rule()) : LabText::tr("An ACL was deleted");
        });
        return true;
    }
    if (record.type != u"AccessControlEntryRecord" || !fields.has({u"principal"_s}))
        return false;
    const client::AclRule rule{static_cast<client::AclResource>(fields.number(u"resourceType", 0)),
                               fields.text(u"resourceName"),
                               static_cast<client::AclPattern>(fields.number(u"patternType", 0)),
                               fields.text(u"principal"),
                               fields.text(u"host"),
                               static_cast<client::AclOperation>(fields.number(u"operation", 0)),
                               static_cast<client::AclPermission>(fields.number(u"permissionType", 0))};
    m_acls.insert(id, [rule] { return access::sentenceOf(rule); });
    addEvent(record, [rule](const MetadataEvent&) {
        return LabText::tr("An ACL was added: %1").arg(access::sentenceOf(rule));
    });
    return true;
}

void MetadataStory::add(const MetadataRecord& record) {
    m_hasGaps = m_hasGaps || record.offset != m_nextOffset;
    m_nextOffset = record.offset + 1;
    if (m_keptRecords >= kRecordsMax)
        dropOldestEvents();
    if (record.type == u"NoOpRecord") {
        fold(record.type, record, [](const MetadataEvent& event) {
            return LabText::tr("The controller wrote %Ln no-op record(s), which change nothing", nullptr,
                               static_cast<int>(event.records.size()));
        });
        return;
    }
    if (record.atMs - std::exchange(m_lastMs, record.atMs) > kFoldedPauseMsMax)
        closeFolds();
    const MetadataFields fields(record.text);
    if (record.text == u"control: leader change") {
        ++m_elections;
        addEvent(record, [](const MetadataEvent&) { return LabText::tr("The quorum elected a controller"); });
    } else if (record.type == u"Control" || record.type == u"Unknown") {
        addEvent(
            record, [text = record.text](const MetadataEvent&) { return translated(Phrase::RecordText, text); },
            record.type == u"Unknown");
    } else if (!addTopicRecord(record, fields) && !addBrokerRecord(record, fields) && !addAclRecord(record, fields)) {
        const Wording wording = standaloneWording(record.type, fields);
        addEvent(record, wording ? wording : [type = record.type](const MetadataEvent&) { return type; });
    }
}

Summary MetadataStory::summary() const {
    if (m_events.isEmpty())
        return {LabText::tr("The metadata log is empty")};
    // Routine records make no headline.
    const auto latest = std::find_if(m_events.crbegin(), m_events.crend(), [](const MetadataEvent& event) {
        const QString& type = event.records.first().type;
        return type != u"NoOpRecord" && type != u"ProducerIdsRecord";
    });
    Summary summary{LabText::tr("Latest: %1").arg((latest != m_events.crend() ? *latest : m_events.last()).sentence())};
    if (m_events.first().number > 0)
        summary.sentences.append(
            LabText::tr("The list starts at offset %1.").arg(format::count(m_events.first().records.first().offset)));
    const auto certainty =
        m_hasGaps ? Certainty::atLeast(LabText::tr("some records are no longer in the log")) : Certainty();
    const auto counted = [&certainty](const QString& title, qint64 count) {
        return SummaryFigure{.title = title,
                             .value = figureText({count, certainty}, format::count(count)),
                             .doubt = explanation(certainty)};
    };
    summary.figures = {counted(LabText::tr("Leader changes"), m_leaderChanges),
                       counted(LabText::tr("Brokers fenced"), m_fencings),
                       counted(LabText::tr("Controller elections"), m_elections)};
    return summary;
}

} // namespace models::lab
