#include "models/replay/schema_copy.h"

#include "models/base/format.h"
#include "models/messages/topic_decoding.h"
#include "models/registry/id_survey.h"
#include "models/registry/registry.h"
#include "models/registry/subject_client.h"
#include "models/replay/rewriter.h"
#include "models/replay/text.h"

#include <QSet>
#include <QUuid>
#include <QtEndian>
#include <algorithm>

using namespace Qt::StringLiterals;

namespace models::replay {
namespace {

using registry::SchemaVersion;
using serdes::SchemaId;
using serdes::SubjectTie;

constexpr int kReferenceDepthMax = 100;
constexpr qsizetype kEarlierVersionsMax = 50;
constexpr std::size_t kRememberedIdsMax = 100'000; ///< Binary data starts like ever new IDs by chance.

QString topicSubject(const QString& topic, bool ofKey) {
    return topic + (ofKey ? "-key"_L1 : "-value"_L1);
}

/// ":.staging:" for ":.staging:orders-value", and nothing for a subject without a context.
QString contextOfSubject(const QString& subject) {
    return subject.startsWith(":."_L1) ? subject.left(subject.indexOf(u':', 1) + 1) : QString();
}

QString withoutContext(const QString& subject) {
    return subject.sliced(contextOfSubject(subject).size());
}

/// The magic byte and the ID. A GUID stays one if the target's registry has told its own.
QByteArray idBytes(const SchemaId& was, const SchemaVersion& now) {
    if (const QUuid guid(now.guid); was.kind == SchemaId::Kind::Guid && !guid.isNull())
        return '\1' + guid.toRfc4122();
    QByteArray bytes(5, '\0');
    qToBigEndian<qint32>(now.id, bytes.data() + 1);
    return bytes;
}

void replaceId(client::Record& record, bool ofKey, const serdes::Framing& framing, const QByteArray& id) {
    const qsizetype size = framing.id.kind == SchemaId::Kind::Guid ? 17 : 5;
    if (!framing.inHeaders) {
        (ofKey ? record.key : record.value)->replace(0, size, id);
        return;
    }
    for (auto& header : record.headers) {
        if (!header.value)
            continue;
        if (header.name == (ofKey ? "__key_schema_id" : "__value_schema_id"))
            header.value->replace(0, header.value->startsWith('\1') ? 17 : 5, id);
        else if (header.name == (ofKey ? "apicurio.key.contentId" : "apicurio.value.contentId") && id.size() == 5)
            header.value = QByteArray(4, '\0') + id.sliced(1);
    }
}

} // namespace

class SchemaCopier::Private {
public:
    /// What an ID means in the source's registry.
    struct Origin {
        std::optional<SchemaVersion> schema; ///< Empty if the registry has no such ID.
        serdes::IdEvidence evidence;         ///< It counts the bytes that were met without proof.
        bool isProven = false;               ///< The bytes that start like this ID are known to carry it.
        bool isRejected = false;             ///< The plan's samples have shown that such bytes are something else.
        bool isOnTarget = false;             ///< The source does not know the ID, but the target does.
        qint64 messages = 0;
        QByteArray targetId; ///< Empty until the schema is copied.
    };

    Private(const Order& order, const client::ApprovedPlan* approved, QList<SchemaVersion> saved)
        : m_order(order)
        , m_approved(approved)
        , m_source(readingConfig(order))
        , m_target(order.target)
        , m_saved(std::move(saved))
        , m_hasSource(m_source.isNamed() || !m_saved.isEmpty())
        , m_newSubjects(order.decided.newSubjects) {}

    /// Returns null if the key or value names no schema of the source.
    Result<Origin*> originOf(const client::Record& record, bool ofKey, serdes::Framing& framing) {
        const auto& bytes = ofKey ? record.key : record.value;
        if (!bytes || !m_hasSource)
            return nullptr;
        const messages::PartOf part(record, ofKey);
        framing = serdes::framingOf(part.part());
        if (!framing.id)
            return nullptr;
        if (framing.id.kind != SchemaId::Kind::Number && framing.id.kind != SchemaId::Kind::Guid) {
            ++m_unsupported;
            return nullptr;
        }
        Origin* origin = TRY(lookUp({framing.id, ofKey}));
        const bool mayBeNumber = serdes::mayBeNumber(part.part(), framing);
        if (origin->schema) {
            auto& evidence = origin->evidence;
            if (origin->isProven || evidence.tie == SubjectTie::Own || framing.inHeaders)
                return origin;
            const bool fits = !origin->isRejected && TRY(fitsSchema(part.part(), framing.id));
            // A plan decides after its last sample. A run changes only what fits, if it meets an ID that is new.
            if (m_approved != nullptr && fits && !mayBeNumber && evidence.misfits == 0)
                return origin;
            evidence.add(fits, mayBeNumber);
            return nullptr;
        }
        if (origin->isOnTarget && !mayBeNumber)
            return fail(ErrorCode::Unsupported, Text::tr("copy schemas"),
                        Text::tr("The message at partition %1, offset %2 has schema ID %3, which the source's registry "
                                 "does not know and which means another schema on the target.")
                            .arg(QString::number(record.partition), QString::number(record.offset), framing.id.text()));
        m_unknown += mayBeNumber ? 0 : 1;
        return nullptr;
    }

    Result<SchemaCopyPlan> copy(const QList<UsedSchema>& used, bool withEarlierVersions) {
        QList<std::pair<UsedSchema, Origin*>> ordered;
        for (const auto& each : used)
            if (Origin* origin = TRY(lookUp(each)); origin->schema)
                ordered.append({each, origin});
        if (!ordered.isEmpty() && !m_target.isNamed())
            return fail(ErrorCode::Unsupported, Text::tr("copy schemas"),
                        Text::tr("The target has no schema registry. Add one to its connection, or start the local "
                                 "cluster with a registry (--registry)."));
        std::ranges::sort(ordered, {}, [](const auto& each) {
            return std::tuple(each.second->schema->subject, each.second->schema->version, each.second->schema->id);
        });
        for (const auto& [each, origin] : ordered) {
            const QString subject = targetSubjectOf(origin->schema->subject, each.ofKey);
            if (withEarlierVersions)
                TRY(copyEarlier(*origin->schema, subject));
            const auto copied = TRY(copyVersion(*origin->schema, subject, 0));
            origin->targetId = idBytes(each.id, copied);
            origin->isProven = true;
        }
        return SchemaCopyPlan{used, withEarlierVersions, m_steps, m_newSubjects, warnings()};
    }

    [[nodiscard]] QList<UsedSchema> noted() const {
        QList<UsedSchema> used;
        for (const auto& [key, origin] : m_origins)
            if (origin.messages > 0 ||
                (origin.evidence.seen > 0 && origin.evidence.verdict() == serdes::IdEvidence::Verdict::Carried))
                used.append({key.first, key.second});
        return used;
    }

    [[nodiscard]] QStringList rejected() const {
        QStringList all;
        for (const auto& [key, origin] : m_origins)
            if (origin.evidence.misfits > 0 && !origin.isProven)
                all.append(u'!' + UsedSchema{key.first, key.second}.storedText());
        return all;
    }

    [[nodiscard]] QStringList warnings() const {
        QStringList all = m_warnings;
        if (m_unknown > 0)
            all << Text::tr("Some keys or values (%1) start like a schema ID that the source's registry does not know. "
                            "They are copied unchanged.")
                       .arg(format::count(m_unknown));
        qint64 doubtful = 0;
        const Origin* example = nullptr;
        for (const auto& [key, origin] : m_origins)
            // What a plan has proven in the end holds for the whole run.
            if (origin.evidence.seen > 0 && !(origin.isProven && m_approved == nullptr)) {
                doubtful += origin.evidence.seen;
                example = example != nullptr ? example : &origin;
            }
        if (example != nullptr)
            all << Text::tr("Some keys or values (%1) start like a schema ID, such as %2 of the subject %3, but may be "
                            "numbers or other bytes. They are copied unchanged. If they do have that schema, the "
                            "target's consumers cannot decode them.")
                       .arg(format::count(doubtful), QString::number(example->schema->id),
                            example->schema->subject.isEmpty() ? u"?"_s : example->schema->subject);
        if (m_unsupported > 0)
            all << Text::tr("Some keys or values (%1) seem to carry an ID of AWS Glue, Azure or Apicurio's own "
                            "interface. Samsa cannot copy those schemas, so the IDs stay unchanged.")
                       .arg(format::count(m_unsupported));
        return all;
    }

private:
    static QString keyOf(const SchemaVersion& schema, const QString& targetSubject) {
        return QStringList{targetSubject, QString::number(schema.id), schema.id > 0 ? QString() : schema.guid}.join(
            u'\n');
    }

    /// Anything counts as fitting a schema that Samsa cannot parse.
    Result<bool> fitsSchema(const serdes::Part& part, const SchemaId& id) {
        if (!m_schemas)
            m_schemas = registry::Registry::of(readingConfig(m_order));
        constexpr auto kWait = serdes::SchemaSource::Wait::Yes;
        const auto found = m_schemas->findForSubject(id, topicSubject(m_order.sourceTopic, part.isKey), kWait);
        if (!found.schema && !found.exists)
            return fail(ErrorCode::Unreachable, Text::tr("read schema %1 from the source").arg(id.text()),
                        found.problem);
        return !found.schema || serdes::fitsSchema(part, found.schema);
    }

    /// Of the subjects that have the ID, it takes the one that is closest to the topic.
    [[nodiscard]] Result<SchemaVersion> savedWithId(const UsedSchema& used) const {
        auto found = m_saved;
        found.removeIf(
            [id = used.id.text()](const auto& each) { return QString::number(each.id) != id && each.guid != id; });
        if (found.isEmpty())
            return fail(ErrorCode::NotFound, used.id.text(), Text::tr("the backup does not have it"));
        return std::ranges::min(
            found, {}, [&](const auto& each) { return serdes::tieOf(each.subject, m_order.sourceTopic, used.ofKey); });
    }

    Result<Origin*> lookUp(const UsedSchema& used) {
        if (const auto known = m_origins.find({used.id, used.ofKey}); known != m_origins.end())
            return &known->second;
        if (m_origins.size() >= kRememberedIdsMax)
            std::erase_if(m_origins, [](const auto& each) { return !each.second.schema; });
        const QString own = topicSubject(m_order.sourceTopic, used.ofKey);
        const bool byGuid = used.id.kind == SchemaId::Kind::Guid;
        Origin origin;
        origin.isProven = m_order.decided.schemaIds.contains(used.storedText());
        origin.isRejected = m_order.decided.schemaIds.contains(u'!' + used.storedText());
        auto schema = m_saved.isEmpty() ? m_source.schemaWithId(used.id.text(), byGuid, own) : savedWithId(used);
        if (schema) {
            if (m_saved.isEmpty())
                origin.evidence.tie =
                    TRY(registry::findClosestSubject(m_source, *schema, m_order.sourceTopic, used.ofKey));
            origin.schema = *schema;
        } else if (schema.error().code == ErrorCode::NotFound) {
            origin.isOnTarget = !byGuid && m_target.isNamed() && m_target.schemaWithId(used.id.text(), false, {});
        } else {
            return fail(schema.error().code, Text::tr("read schema %1 from the source").arg(used.id.text()),
                        schema.error().why);
        }
        return &m_origins.emplace(std::pair(used.id, used.ofKey), origin).first->second;
    }

    /// Follows the naming strategy of the source's subject: by topic, by topic and record, or by record.
    [[nodiscard]] QString targetSubjectOf(const QString& sourceSubject, bool ofKey) const {
        QString name = withoutContext(sourceSubject);
        if (name.isEmpty() || name.endsWith("-key"_L1) || name.endsWith("-value"_L1))
            return topicSubject(m_order.targetTopic, ofKey);
        if (name.startsWith(m_order.sourceTopic + u'-'))
            name.replace(0, m_order.sourceTopic.size(), m_order.targetTopic);
        return name;
    }

    Result<SchemaVersion> sourceVersion(const QString& subject, int version) {
        if (const auto known = m_sourceVersions.constFind({subject, version}); known != m_sourceVersions.cend())
            return *known;
        auto found = m_saved.isEmpty() ? m_source.version(subject, version, true)
                                       : fail(ErrorCode::NotFound, subject, Text::tr("the backup does not have it"));
        for (const auto& each : m_saved)
            if (each.subject == subject && each.version == version)
                found = each;
        if (!found)
            return fail(found.error().code, Text::tr("read %1, version %2, from the source").arg(subject).arg(version),
                        found.error().why);
        found->subject = subject;
        return *m_sourceVersions.insert({subject, version}, *found);
    }

    /// A reference without a context is in the context of its parent.
    Result<SchemaVersion> referred(const SchemaVersion& parent, const registry::SchemaReference& reference, int depth) {
        if (depth > kReferenceDepthMax)
            return fail(ErrorCode::Unsupported, parent.subject, Text::tr("its references are nested too deeply"));
        const bool hasContext = !contextOfSubject(reference.subject).isEmpty();
        return sourceVersion(hasContext ? reference.subject : contextOfSubject(parent.subject) + reference.subject,
                             reference.version);
    }

    /// The target's version that equals `schema`, if there is one. It registers nothing.
    Result<std::optional<SchemaVersion>> locate(const SchemaVersion& schema, const QString& subject, int depth) {
        if (const auto known = m_copied.constFind(keyOf(schema, subject)); known != m_copied.cend())
            return std::optional(*known);
        auto draft = schema.schema;
        for (auto& reference : draft.references) {
            const auto part = TRY(referred(schema, reference, depth));
            const auto there = TRY(locate(part, withoutContext(part.subject), depth + 1));
            if (!there || there->id == 0)
                return std::optional<SchemaVersion>();
            reference = {reference.name, there->subject, there->version};
        }
        auto found = TRY(m_target.lookUp(subject, draft));
        if (found) {
            found->subject = subject;
            m_copied.insert(keyOf(schema, subject), *found);
        }
        return found;
    }

    /// Copies the versions between the newest one that the target has and `schema`. A subject of the target that has
    /// none of the source's versions gets no old ones.
    Result<void> copyEarlier(const SchemaVersion& schema, const QString& subject) {
        if (schema.subject.isEmpty() || TRY(locate(schema, subject, 0)))
            return {};
        auto numbers =
            m_saved.isEmpty() ? m_source.versions(schema.subject, false).value_or(QList<int>()) : QList<int>();
        for (const auto& each : m_saved)
            if (each.subject == schema.subject)
                numbers.insert(std::ranges::lower_bound(numbers, each.version), each.version);
        numbers.removeIf([&schema](int number) { return number >= schema.version; });
        TRY(lastVersionOf(subject));
        bool continues = m_newSubjects.contains(subject);
        QList<SchemaVersion> missing;
        while (!numbers.isEmpty() && missing.size() < kEarlierVersionsMax) {
            const auto earlier = TRY(sourceVersion(schema.subject, numbers.takeLast()));
            if (TRY(locate(earlier, subject, 0))) {
                continues = true;
                break;
            }
            missing.prepend(earlier);
        }
        if (continues)
            for (const auto& earlier : missing)
                TRY(copyVersion(earlier, subject, 0));
        return {};
    }

    Result<SchemaVersion> copyVersion(const SchemaVersion& schema, const QString& subject, int depth) {
        const QString key = keyOf(schema, subject);
        if (m_stepKeys.contains(key))
            return m_copied.value(key);
        auto draft = schema.schema;
        bool referencesExist = true;
        for (auto& reference : draft.references) {
            const auto part = TRY(referred(schema, reference, depth));
            const auto there = TRY(copyVersion(part, withoutContext(part.subject), depth + 1));
            reference = {reference.name, there.subject, there.version};
            referencesExist = referencesExist && there.id != 0;
        }
        auto copied = TRY(locate(schema, subject, depth));
        const bool isNew = !copied;
        if (isNew) {
            copied = TRY(m_approved != nullptr ? add(subject, draft) : predict(subject, draft, referencesExist));
            m_copied.insert(key, *copied);
        }
        m_stepKeys.insert(key);
        m_steps.append({schema.subject, schema.version, schema.id, subject, copied->version, copied->id, isNew});
        return *copied;
    }

    /// Also finds out whether the subject is new. The number counts deleted versions, as the registry does.
    Result<int*> lastVersionOf(const QString& subject) {
        if (!m_lastVersions.contains(subject)) {
            const auto live = m_target.versions(subject, false);
            if (!live && live.error().code != ErrorCode::NotFound)
                return std::unexpected(live.error());
            if ((!live || live->isEmpty()) && !m_newSubjects.contains(subject))
                m_newSubjects << subject;
            const auto all = m_target.versions(subject, true).value_or(QList<int>());
            m_lastVersions.emplace(subject, all.isEmpty() ? 0 : all.last());
        }
        return &m_lastVersions[subject];
    }

    static std::unexpected<Error> incompatible(const QString& subject, const QString& why) {
        return fail(ErrorCode::Unsupported, Text::tr("register a schema under %1").arg(subject),
                    Text::tr("The target's subject %1 does not accept a schema of the source. Copy to another topic, "
                             "or change the subject's compatibility level. The registry says: %2")
                        .arg(subject, why));
    }

    Result<SchemaVersion> predict(const QString& subject, const registry::SchemaDraft& draft, bool referencesExist) {
        int* last = TRY(lastVersionOf(subject));
        const QString warning =
            Text::tr("The subject %1 exists on the target and gets a new latest version.").arg(subject);
        // Only the first new version is compared with what the subject has now.
        if (!m_newSubjects.contains(subject) && !m_warnings.contains(warning)) {
            m_warnings << warning;
            if (referencesExist)
                if (const auto problems = TRY(m_target.problems(subject, draft)); !problems.isEmpty())
                    return incompatible(subject, problems.first());
        }
        return SchemaVersion{.subject = subject, .version = ++*last, .schema = draft};
    }

    Result<SchemaVersion> add(const QString& subject, const registry::SchemaDraft& draft) {
        TRY(lastVersionOf(subject));
        auto id = m_target.add(*m_approved, subject, draft);
        // The source accepted these versions, so a subject that only this copy has filled must accept them too.
        if (!id && id.error().code == ErrorCode::Refused && m_newSubjects.contains(subject)) {
            const QString level = TRY(m_target.level(subject));
            TRY(m_target.setLevel(*m_approved, subject, u"NONE"_s));
            id = m_target.add(*m_approved, subject, draft);
            TRY(m_target.setLevel(*m_approved, subject, level));
            const QString warning =
                Text::tr("The source's versions of %1 are not compatible with each other. They were registered without "
                         "a compatibility check.")
                    .arg(subject);
            if (id && !m_warnings.contains(warning))
                m_warnings << warning;
        }
        if (!id && id.error().code == ErrorCode::Refused)
            return incompatible(subject, id.error().why);
        if (!id)
            return fail(id.error().code, Text::tr("register a schema under %1").arg(subject), id.error().why);
        auto added = TRY(m_target.lookUp(subject, draft));
        if (!added)
            added = TRY(m_target.version(subject, -1, false));
        added->subject = subject;
        added->id = *id;
        return *added;
    }

    const Order m_order;
    const client::ApprovedPlan* const m_approved;
    registry::SubjectClient m_source, m_target;
    const QList<SchemaVersion> m_saved;
    const bool m_hasSource;
    std::shared_ptr<registry::Registry> m_schemas;
    std::map<std::pair<SchemaId, bool>, Origin> m_origins;
    QHash<std::pair<QString, int>, SchemaVersion> m_sourceVersions;
    QHash<QString, SchemaVersion> m_copied; ///< What the target has, or will have, by keyOf().
    QSet<QString> m_stepKeys;               ///< The keyOf() of each of m_steps.
    QList<SchemaStep> m_steps;
    std::map<QString, int> m_lastVersions; ///< By the target's subject.
    QStringList m_newSubjects;
    QStringList m_warnings;
    qint64 m_unknown = 0, m_unsupported = 0;
};

SchemaCopier::SchemaCopier(const Order& order, const client::ApprovedPlan* approved,
                           const QList<registry::SchemaVersion>& saved)
    : m_private(std::make_unique<Private>(order, approved, saved)) {}

SchemaCopier::~SchemaCopier() = default;

Result<void> SchemaCopier::note(const client::Record& record) {
    serdes::Framing framing;
    for (const bool ofKey : {true, false})
        if (auto* origin = TRY(m_private->originOf(record, ofKey, framing)))
            ++origin->messages;
    return {};
}

QList<UsedSchema> SchemaCopier::noted() const {
    return m_private->noted();
}

QStringList SchemaCopier::rejected() const {
    return m_private->rejected();
}

Result<SchemaCopyPlan> SchemaCopier::copy(const QList<UsedSchema>& used, bool withEarlierVersions) {
    return m_private->copy(used, withEarlierVersions);
}

Result<void> SchemaCopier::rewrite(client::Record& record) {
    serdes::Framing framing;
    for (const bool ofKey : {true, false}) {
        const auto* origin = TRY(m_private->originOf(record, ofKey, framing));
        if (origin == nullptr)
            continue;
        if (origin->targetId.isEmpty())
            TRY(m_private->copy({{framing.id, ofKey}}, true));
        replaceId(record, ofKey, framing, origin->targetId);
    }
    return {};
}

QStringList SchemaCopier::warnings() const {
    return m_private->warnings();
}

} // namespace models::replay
