#include "models/applications/application.h"

#include "models/applications/text.h"

#include <QRegularExpression>
#include <map>

namespace models::applications {

using namespace Qt::StringLiterals;

namespace {

using Role = InternalTopic::Role;

/// A topic whose name ends as those of Kafka Streams do.
struct Candidate {
    QString name;
    QString stem; ///< The name without that ending.
    Role role = Role::Changelog;
};

std::optional<Candidate> candidateNamed(const QString& name) {
    static const std::pair<QLatin1String, Role> endings[] = {
        {"-changelog"_L1, Role::Changelog},
        {"-repartition"_L1, Role::Repartition},
        {"-subscription-registration-topic"_L1, Role::ForeignKeyJoin},
        {"-subscription-response-topic"_L1, Role::ForeignKeyJoin}};
    for (const auto& [ending, role] : endings)
        if (name.endsWith(ending))
            return Candidate{name, name.chopped(ending.size()), role};
    if (name.endsWith("-topic"_L1) && name.contains("-KTABLE-FK-JOIN-SUBSCRIPTION-"_L1))
        return Candidate{name, name.chopped(6), Role::ForeignKeyJoin};
    return std::nullopt;
}

/// A name that Streams generated, such as KSTREAM-AGGREGATE-STATE-STORE-0000000003, follows the ID directly.
QString ownerByGeneratedName(const QString& stem) {
    static const QRegularExpression generated(uR"(-(?:KSTREAM|KTABLE|COGROUPKSTREAM)-[A-Z-]+-\d{10})"_s);
    const auto match = generated.match(stem);
    return match.hasMatch() ? stem.left(match.capturedStart()) : QString();
}

void sortUnique(QStringList& names) {
    names.sort();
    names.erase(std::unique(names.begin(), names.end()), names.end());
}

class ApplicationFinder {
public:
    ApplicationFinder(const session::TopicsSnapshot& topics, const session::GroupsSnapshot& groups,
                      const ProducerEvidence& evidence)
        : m_topics(topics)
        , m_evidence(evidence)
        , m_written(topicsByTransactionalId(evidence)) {
        for (const auto& topic : topics.topics)
            if (auto candidate = candidateNamed(topic.name))
                m_candidates.append(std::move(*candidate));
        for (const auto& group : groups.groups) {
            m_groups.insert(group.id, &group);
            if (group.isStreamsApplication())
                add(group.id, Kind::Streams);
        }
    }

    /// `assumed` names a Streams application that the user knows of; it may be empty.
    std::map<QString, Application> run(const QString& assumed) {
        findReaders();
        proveByTopologies();
        proveByGeneratedNames();
        addStreamsProducers();
        if (!assumed.isEmpty() && !m_found.contains(assumed)) {
            m_assumed = assumed;
            add(assumed, Kind::Streams);
        }
        proveByCommits();
        for (const auto& candidate : std::as_const(m_candidates))
            assign(candidate);
        addFlinkProducers();
        for (auto& [id, application] : m_found)
            complete(application);
        return std::move(m_found);
    }

private:
    Application& add(const QString& id, Kind kind) {
        return m_found.try_emplace(id, Application{.id = id, .kind = kind}).first->second;
    }

    void findReaders() {
        if (m_candidates.isEmpty())
            return;
        for (const auto& candidate : std::as_const(m_candidates))
            m_readers.insert(candidate.name, {});
        for (const auto* group : std::as_const(m_groups)) {
            const auto addReader = [&](const QString& topic) {
                if (const auto readers = m_readers.find(topic); readers != m_readers.end())
                    readers->insert(group->id);
            };
            for (const auto& partition : group->partitions)
                addReader(partition.partition.topic);
            for (const auto& part : group->topology) // It names an input even before the first commit.
                for (const auto& topic : part.reads)
                    addReader(topic);
        }
    }

    void proveByTopologies() {
        for (const auto* group : std::as_const(m_groups))
            for (const auto& part : group->topology)
                for (const auto& topic : part.changelogs + part.repartitionsTo)
                    if (topic.startsWith(group->id + u'-')) // An input topic can serve as a changelog.
                        m_proven.insert(topic, group->id);
    }

    void proveByGeneratedNames() {
        for (const auto& candidate : std::as_const(m_candidates))
            if (const QString owner = ownerByGeneratedName(candidate.stem);
                !owner.isEmpty() && !m_proven.contains(candidate.name))
                m_proven.insert(candidate.name, add(owner, Kind::Streams).id);
    }

    /// With exactly-once processing, each thread has the transactional ID APPLICATION-PROCESS-THREAD. Other frameworks
    /// build such IDs too, so the application or its group must be known.
    void addStreamsProducers() {
        static const QRegularExpression form(uR"(\A(.+)-[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}-\d+\z)"_s);
        for (const auto& transaction : m_evidence.transactions) {
            const QString id = form.match(transaction.id).captured(1);
            const auto* group = m_groups.value(id);
            if (id.isEmpty() || (!m_found.contains(id) && (group == nullptr || !group->members.isEmpty())))
                continue;
            add(id, Kind::Streams).transactionalIds.append(transaction.id);
            for (const auto& topic : m_written.value(transaction.id))
                if (m_readers.contains(topic) && topic.startsWith(id + u'-') && !m_proven.contains(topic))
                    m_proven.insert(topic, id);
        }
    }

    /// An application consumes its own repartition topics. The store behind one has a changelog of the same name.
    void proveByCommits() {
        for (const auto& candidate : std::as_const(m_candidates)) {
            const QStringList owners = possibleOwners(candidate);
            if (candidate.role == Role::Changelog || owners.isEmpty() || owners.first() == m_assumed)
                continue;
            const QString& owner = owners.first();
            if (!m_readers.value(candidate.name).contains(owner) || m_proven.value(candidate.name, owner) != owner)
                continue;
            m_proven.insert(candidate.name, owner);
            if (const QString changelog = candidate.stem + "-changelog"_L1; !m_proven.contains(changelog))
                m_proven.insert(changelog, owner);
        }
    }

    /// The applications whose ID begins the name, longest first.
    [[nodiscard]] QStringList possibleOwners(const Candidate& candidate) const {
        QStringList owners;
        for (auto dash = candidate.stem.lastIndexOf(u'-'); dash > 0; dash = candidate.stem.lastIndexOf(u'-', dash - 1))
            if (QString id = candidate.stem.left(dash); m_found.contains(id))
                owners.append(std::move(id));
        return owners;
    }

    void assign(const Candidate& candidate) {
        const QStringList owners = possibleOwners(candidate);
        const QString owner = m_proven.value(candidate.name, owners.value(0));
        if (owner.isEmpty())
            return;
        QSet<QString> readers = m_readers.value(candidate.name);
        // Streams restores a changelog without committing, so this one is an input that happens to have the name.
        if (readers.remove(owner) && candidate.role == Role::Changelog)
            return;
        auto& application = add(owner, Kind::Streams);
        application.internalTopics.append({candidate.name, candidate.role, doubtAbout(candidate, owners, readers)});
        if (application.internalTopics.last().isProven() && !m_proven.contains(candidate.name))
            application.knownByName.append(candidate.name);
    }

    [[nodiscard]] QString doubtAbout(const Candidate& candidate, const QStringList& owners,
                                     const QSet<QString>& otherReaders) const {
        if (!otherReaders.isEmpty())
            return Text::tr("the group %1 reads it").arg(*std::ranges::min_element(otherReaders));
        if (m_proven.contains(candidate.name))
            return {};
        if (owners.size() > 1)
            return Text::tr("it could also belong to %1").arg(owners[1]);
        // A store's name may contain hyphens, and so may the ID of an application whose group is gone or hidden.
        if (const auto dash = candidate.stem.indexOf(u'-', owners.first().size() + 1); dash > 0)
            return Text::tr("it could also belong to %1").arg(candidate.stem.left(dash));
        if (owners.first() == m_assumed)
            return Text::tr("nothing shows that %1 is a Kafka Streams application").arg(m_assumed);
        return {};
    }

    /// Each subtask of a Flink sink uses the IDs PREFIX-SUBTASK-N, with a new N for each checkpoint.
    void addFlinkProducers() {
        constexpr int kIdsOfOneSubtaskMin = 3;
        static const QRegularExpression form(uR"(\A((.+)-\d{1,5})-\d+\z)"_s);
        QHash<QString, QStringList> idsByPrefix;
        QHash<QString, int> idsOfSubtask;
        QSet<QString> prefixes;
        for (const auto& transaction : m_evidence.transactions) {
            const auto match = form.match(transaction.id);
            if (!match.hasMatch() || m_found.contains(match.captured(2)))
                continue;
            idsByPrefix[match.captured(2)].append(transaction.id);
            if (++idsOfSubtask[match.captured(1)] >= kIdsOfOneSubtaskMin)
                prefixes.insert(match.captured(2));
        }
        for (const auto& prefix : std::as_const(prefixes))
            add(prefix, Kind::Flink).transactionalIds = idsByPrefix.value(prefix);
    }

    void complete(Application& application) const {
        // Only the name links a Flink job to a group. Its consumers never join.
        const auto* group = m_groups.value(application.id);
        if (group != nullptr && (application.kind == Kind::Streams || group->members.isEmpty())) {
            application.group = group->id;
            application.streamsGroup = group->type.compare(u"streams", Qt::CaseInsensitive) == 0;
            for (const auto& partition : group->partitions)
                if (application.inputs.isEmpty() || application.inputs.last() != partition.partition.topic)
                    application.inputs.append(partition.partition.topic);
            for (const auto& part : group->topology)
                application.inputs += part.reads;
        }
        for (const auto& id : std::as_const(application.transactionalIds))
            application.outputs += m_written.value(id);
        QSet<QString> internal;
        for (const auto& topic : std::as_const(application.internalTopics))
            internal.insert(topic.name);
        for (auto* names : {&application.inputs, &application.outputs}) {
            sortUnique(*names);
            names->removeIf([&](const QString& name) {
                const auto* topic = m_topics.find(name);
                return topic == nullptr || topic->internal || internal.contains(name);
            });
        }
        sortUnique(application.transactionalIds);
        sortUnique(application.knownByName);
        std::ranges::sort(application.internalTopics, {}, &InternalTopic::name);
    }

    const session::TopicsSnapshot& m_topics;
    const ProducerEvidence& m_evidence;
    const QHash<QString, QStringList> m_written; ///< Topics by transactional ID.
    QHash<QString, const session::Group*> m_groups;
    QList<Candidate> m_candidates;
    QHash<QString, QSet<QString>> m_readers; ///< The groups of each candidate.
    QHash<QString, QString> m_proven;        ///< Application IDs by topic.
    QString m_assumed;
    std::map<QString, Application> m_found;
};

} // namespace

QList<Application> findApplications(const session::TopicsSnapshot& topics, const session::GroupsSnapshot& groups,
                                    const ProducerEvidence& evidence) {
    QList<Application> all;
    for (auto& [id, application] : ApplicationFinder(topics, groups, evidence).run({}))
        all.append(std::move(application));
    return all;
}

Application findStreamsApplication(const QString& id, const session::TopicsSnapshot& topics,
                                   const session::GroupsSnapshot& groups, const ProducerEvidence& evidence) {
    return ApplicationFinder(topics, groups, evidence).run(id)[id];
}

QHash<QString, QStringList> topicsByTransactionalId(const ProducerEvidence& evidence) {
    QHash<qint64, QString> ids;
    for (const auto& transaction : evidence.transactions)
        ids.insert(transaction.producerId, transaction.id);
    QHash<QString, QStringList> topics;
    for (const auto& producer : evidence.producers)
        if (const auto id = ids.constFind(producer.id);
            id != ids.cend() && producer.partition.topic != u"__consumer_offsets")
            topics[*id].append(producer.partition.topic);
    for (auto& names : topics)
        sortUnique(names);
    return topics;
}

QString kindName(Kind kind) {
    return kind == Kind::Streams ? u"Kafka Streams"_s : u"Flink"_s;
}

} // namespace models::applications
