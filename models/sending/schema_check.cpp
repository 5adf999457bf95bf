// checkSchemas() of checks.h.
#include "models/base/format.h"
#include "models/client/registry_settings.h"
#include "models/messages/topic_decoding.h"
#include "models/registry/registry.h"
#include "models/registry/subject_client.h"
#include "models/sending/checks.h"
#include "models/sending/contract_rules.h"
#include "models/sending/text.h"

#include <QJsonDocument>
#include <algorithm>

namespace models::sending {
namespace {

using serdes::SchemaId;

constexpr std::chrono::seconds kRegistryTimeout{5};
constexpr qsizetype kSubjectVersionsMax = 50;

/// One cluster's registry, as far as it concerns one topic. It does not share the window's cache of schemas, which may
/// remember an ID as missing that has been registered since.
class TopicRegistry {
public:
    TopicRegistry(const client::ClientConfig& config, QString topic)
        : m_topic(std::move(topic))
        , m_subjects(config, kRegistryTimeout)
        , m_schemas(std::make_shared<registry::Registry>(
              config, registry::Timeouts{.answer = kRegistryTimeout, .schema = 2 * kRegistryTimeout})) {}

    [[nodiscard]] bool isNamed() const { return m_subjects.isNamed(); }
    [[nodiscard]] QString subject(bool ofKey) const {
        return m_topic + (ofKey ? QLatin1String("-key") : QLatin1String("-value"));
    }

    /// The newest version of the topic's subject, or nothing if there is no such subject.
    Result<std::optional<registry::SchemaVersion>> latest(bool ofKey) {
        if (m_failure)
            return std::unexpected(*m_failure);
        const auto found = m_subjects.version(subject(ofKey), -1, false);
        if (found)
            return std::optional(*found);
        if (found.error().code == ErrorCode::NotFound)
            return std::optional<registry::SchemaVersion>();
        m_failure = found.error();
        return std::unexpected(*m_failure);
    }

    /// The schema with this ID, if it is one of the recent versions of the topic's subject.
    std::optional<registry::SchemaDraft> versionWithId(bool ofKey, const SchemaId& id) {
        if (id.kind != SchemaId::Kind::Number || m_failure)
            return std::nullopt;
        auto& history = m_histories[ofKey];
        if (!history.unread) {
            const auto all = m_subjects.versions(subject(ofKey), true).value_or(QList<int>());
            history.unread = all.last(std::min(all.size(), kSubjectVersionsMax));
        }
        while (!history.byId.contains(id.number) && !history.unread->isEmpty()) {
            if (const auto version = m_subjects.version(subject(ofKey), history.unread->takeLast(), true))
                history.byId.insert(version->id, version->schema);
            else
                history.unread->clear();
        }
        return history.byId.contains(id.number) ? std::optional(history.byId.value(id.number)) : std::nullopt;
    }

    serdes::Lookup find(const SchemaId& id, bool ofKey) {
        return m_schemas->findForSubject(id, subject(ofKey), serdes::SchemaSource::Wait::Yes);
    }

    /// The key or the value as a consumer with this registry reads it, or nothing if it does not fit its schema.
    std::optional<std::string> read(const client::Record& record, bool ofKey) {
        const messages::PartOf part(record, ofKey);
        std::string json;
        const auto reading =
            serdes::Decoder({}, m_schemas, m_topic).write(part.part(), json, false, serdes::SchemaSource::Wait::Yes);
        const bool isNumber = reading.guessed && reading.doubt.isEmpty();
        return reading.problem.isEmpty() && !isNumber ? std::optional(json) : std::nullopt;
    }

private:
    struct History {
        std::optional<QList<int>> unread; ///< version numbers, oldest first
        QHash<qint64, registry::SchemaDraft> byId;
    };
    const QString m_topic;
    registry::SubjectClient m_subjects;
    const std::shared_ptr<registry::Registry> m_schemas;
    std::optional<Error> m_failure; ///< a registry that failed once is not waited for again
    std::map<bool, History> m_histories;
};

QString schemaTitle(const serdes::Schema& schema) {
    return schema.name().isEmpty() ? Text::tr("a schema without a name") : schema.name();
}

QString languageName(const QString& type) {
    return type == u"PROTOBUF" ? QStringLiteral("Protobuf")
           : type == u"JSON"   ? QStringLiteral("JSON Schema")
           : type == u"AVRO"   ? QStringLiteral("Avro")
                               : type;
}

/// Whether two Avro or JSON schemas differ in more than their layout. Registries reformat Protobuf files.
bool draftsDiffer(const registry::SchemaDraft& a, const registry::SchemaDraft& b) {
    return a.type != u"PROTOBUF" &&
           QJsonDocument::fromJson('[' + a.text + ']') != QJsonDocument::fromJson('[' + b.text + ']');
}

class SchemaCheck {
public:
    explicit SchemaCheck(const Transfer& transfer)
        : m_transfer(transfer)
        , m_newest(transfer.target.newest.messages)
        , m_target(transfer.config, transfer.target.topic)
        , m_source(transfer.source.config, transfer.source.topic) {}

    QList<Finding> run() {
        for (const bool ofKey : {true, false}) {
            const auto& use = ofKey ? m_transfer.messages.keys : m_transfer.messages.values;
            if (use.withoutId > 0)
                checkPlain(ofKey);
            if (use.withId > 0 && m_transfer.schemaIds != SchemaIds::Copy)
                checkIds(use, ofKey);
            if (use.withId > 0 && m_transfer.areEdited && m_target.isNamed())
                if (const auto latest = m_target.latest(ofKey); latest && *latest)
                    checkRules(**latest);
        }
        if (m_transfer.isSample && m_usesSchemas)
            detail(Text::tr("Schemas were checked on a sample of %1 of the messages. Others may have other schema IDs.")
                       .arg(format::count(m_transfer.messages.count)));
        if (m_isRefused)
            add({Finding::Level::Blocker,
                 m_transfer.origin == Transfer::Origin::File
                     ? Text::tr("To send the messages with these IDs all the same, keep the IDs (--keep-schema-ids).")
                     : Text::tr("Copy the schemas and rewrite the IDs (--copy-schemas), or keep the IDs as they are "
                                "(--keep-schema-ids).")});
        return m_findings;
    }

private:
    void add(const Finding& finding) {
        if (!m_findings.contains(finding))
            m_findings.append(finding);
    }
    /// Reports what could not be checked.
    void note(const QString& text) { add({Finding::Level::Note, text}); }
    void detail(const QString& text) { add({Finding::Level::Detail, text}); }
    void warn(const QString& text) { add({Finding::Level::Warning, text}); }
    /// Reports an ID that means another schema on the target.
    void reportForeignId(const QString& text) {
        const bool refuses = m_transfer.schemaIds == SchemaIds::Check && !sharesRegistry();
        m_isRefused = m_isRefused || refuses;
        add({refuses ? Finding::Level::Blocker : Finding::Level::Warning, text});
    }

    /// Reports messages that the target's consumers cannot decode. That is no harm if the user has asked to keep their
    /// IDs, or if a copy within the cluster only repeats them in a topic whose consumers expect no schema.
    void reportUndecodable(const QString& text, bool hasSubject) {
        const bool isAsked = !isWrittenHere() && m_transfer.schemaIds == SchemaIds::Keep;
        if (isAsked || (m_transfer.origin == Transfer::Origin::SameCluster && sharesRegistry() && !hasSubject))
            warn(text);
        else
            add(Finding::harm(HarmKind::Unreadable, text));
    }
    void checkRules(const registry::SchemaVersion& version) {
        for (const auto& finding : checkContractRules(version))
            add(finding);
    }

    [[nodiscard]] bool isWrittenHere() const { return !m_transfer.isCopy() || m_transfer.areEncoded; }

    /// Whether the IDs were written with the registry that the target's consumers use.
    [[nodiscard]] bool sharesRegistry() const {
        return isWrittenHere() ||
               (m_transfer.origin == Transfer::Origin::SameCluster &&
                (!m_source.isNamed() || !m_target.isNamed() ||
                 client::registryOf(m_transfer.source.config).url == client::registryOf(m_transfer.config).url));
    }

    /// Whether new values would have been encoded like those of the topic, had Samsa known the registry.
    [[nodiscard]] bool lacksRegistryForValues() const {
        const SchemaUse& present = m_newest.values;
        return !m_target.isNamed() && m_transfer.source.topic.isEmpty() && m_transfer.messages.values.withId == 0 &&
               present.withId > present.withoutId && !present.hasMoreIds;
    }

    void reportMissingRegistry() {
        const QString fact =
            m_newest.values.mostlyNamesSchemas()
                ? Text::tr("The newest messages in %1 were written with a schema.")
                : Text::tr("The newest values in %1 are binary: short ones with a schema, or numbers.");
        const QString text = fact.arg(m_transfer.target.topic) + u' ' +
                             Text::tr("Samsa knows no schema registry, so it would send plain text, on which the "
                                      "topic's consumers may fail. Name the registry (--registry).");
        add(m_transfer.wantsTextValues ? Finding{Finding::Level::Warning, text}
                                       : Finding::harm(HarmKind::Unreadable, text));
    }

    void checkPlain(bool ofKey) {
        const QString& topic = m_transfer.target.topic;
        QString effect =
            ofKey ? Text::tr("Keys without a schema ID, such as plain text, would be sent as they are, and its "
                             "consumers may fail on them.")
                  : Text::tr("Values without a schema ID, such as plain text or JSON, would be sent as they are, and "
                             "its consumers may fail on them.");
        if (m_transfer.origin == Transfer::Origin::File && !m_transfer.areEncoded)
            effect += u' ' + Text::tr("To encode them, choose a subject (--encode).");
        const auto latest = m_target.isNamed() ? m_target.latest(ofKey) : std::optional<registry::SchemaVersion>();
        const SchemaUse& present = ofKey ? m_newest.keys : m_newest.values;
        if (latest && *latest) {
            const QString text = Text::tr("%1 has a schema (%2, subject %3).")
                                     .arg(topic, languageName((*latest)->schema.type), m_target.subject(ofKey)) +
                                 u' ' + effect;
            const bool isPlainUsual = present.withoutId > present.withId; // Its own producers write no IDs.
            add(isPlainUsual ? Finding{Finding::Level::Warning, text} : Finding::harm(HarmKind::Unreadable, text));
            if (!isPlainUsual || !m_transfer.isCopy())
                checkRules(**latest);
        } else if (!ofKey && lacksRegistryForValues()) {
            reportMissingRegistry();
        } else if (present.mostlyNamesSchemas()) {
            add(Finding::harm(HarmKind::Unreadable,
                              Text::tr("The newest messages in %1 were written with a schema.").arg(topic) + u' ' +
                                  effect));
        } else if (present.withId > present.withoutId && isWrittenHere()) {
            warn(
                (ofKey
                     ? Text::tr("The newest keys in %1 are binary: numbers, or short ones with a schema. Text does not "
                                "match them, so choose a subject or base64 for the key.")
                     : Text::tr("The newest values in %1 are binary: numbers, or short ones with a schema. Text does "
                                "not match them, so choose a subject or base64 for the value."))
                    .arg(topic));
        } else if (!latest) {
            note(Text::tr("Samsa could not check whether %1 has a schema: %2").arg(topic, latest.error().why));
        } else if (!m_target.isNamed() && m_newest.count == 0) {
            note(Text::tr("Samsa could not check whether %1 has a schema: it knows no schema registry for the target "
                          "and found no message to compare with.")
                     .arg(topic));
        }
    }

    void checkIds(const SchemaUse& use, bool ofKey) {
        const bool certain =
            std::ranges::any_of(use.examples, [](const auto& each) { return !each.second.mayBeNumber; });
        if (!m_target.isNamed()) {
            const QString text =
                Text::tr("The messages appear to carry schema IDs, which are sent unchanged. Samsa knows no "
                         "schema registry for the target, so it could not check what they mean there.");
            if (certain && !sharesRegistry() && m_source.isNamed())
                reportUndecodable(text, false);
            else if (certain && !sharesRegistry())
                warn(text);
            return;
        }
        const auto latest = m_target.latest(ofKey);
        if (!latest) {
            const QString text = Text::tr("Samsa could not check what the messages' schema IDs mean on the target: %1")
                                     .arg(latest.error().why);
            certain && !sharesRegistry() ? reportUndecodable(text, false) : note(text);
            return;
        }
        m_usesSchemas = m_usesSchemas || certain;
        QStringList missing;
        for (const auto& [id, example] : use.examples) {
            if (id.kind == SchemaId::Kind::Glue || id.kind == SchemaId::Kind::Azure) {
                note(Text::tr("Samsa cannot query the registries of AWS Glue and Azure, so it could not check the "
                              "messages' schema IDs."));
                continue;
            }
            const auto there = m_target.find(id, ofKey);
            if (there.schema)
                checkMeaning(id, example, ofKey, *there.schema, *latest);
            else if (there.exists || there.pending)
                reportUndecodable(
                    Text::tr("Samsa could not check schema ID %1 on the target: %2").arg(id.text(), there.problem),
                    false);
            else if (!example.mayBeNumber || (m_source.isNamed() && m_source.find(id, ofKey).schema))
                missing << id.text();
        }
        if (!missing.isEmpty())
            reportUndecodable((missing.size() == 1 ? Text::tr("Schema ID %1 was not found in the target's registry.")
                                                   : Text::tr("Schema IDs %1 were not found in the target's registry."))
                                      .arg(missing.join(QStringLiteral(", "))) +
                                  u' ' +
                                  Text::tr("IDs are sent unchanged, so its consumers cannot decode these messages.") +
                                  (m_transfer.origin == Transfer::Origin::OtherCluster
                                       ? u' ' + Text::tr("To avoid that, copy the schemas too (--copy-schemas).")
                                       : QString()),
                              latest->has_value());
        if (use.hasMoreIds && certain)
            note(Text::tr("Only the first %1 schema IDs were checked.").arg(SchemaUse::kIdsMax));
    }

    /// The target's registry has a schema with this ID. This checks that it is the right one.
    void checkMeaning(const SchemaId& id, const SchemaUse::Example& example, bool ofKey, const serdes::Schema& there,
                      const std::optional<registry::SchemaVersion>& latest) {
        if (example.mayBeNumber && m_source.isNamed() && !m_source.read(example.record, ofKey))
            return; // It is a number.
        const auto here = !sharesRegistry() && m_source.isNamed() ? m_source.find(id, ofKey) : serdes::Lookup();
        if (here.schema && !isSameSchema(id, example.record, ofKey, *here.schema, there))
            return;
        if (!m_target.read(example.record, ofKey)) {
            if (example.mayBeNumber)
                return;
            const QString text = Text::tr("Schema ID %1 is %2 in the target's registry, and a message with this ID "
                                          "does not fit that schema. Its consumers cannot decode such messages.")
                                     .arg(id.text(), schemaTitle(there));
            if (sharesRegistry())
                reportUndecodable(text, latest.has_value());
            else
                reportForeignId(text);
        } else if (latest && !belongsToSubject(id, ofKey, there, *latest)) {
            const QString text =
                Text::tr("Schema ID %1 is %2 in the target's registry, which is not a version of the subject %3. Its "
                         "consumers may misread these messages.")
                    .arg(id.text(), schemaTitle(there), m_target.subject(ofKey));
            if (here.schema || example.mayBeNumber) // It is the source's schema, or perhaps no ID at all.
                warn(text);
            else
                reportForeignId(text);
        } else if (!here.schema && !sharesRegistry() && id.kind != SchemaId::Kind::Guid) {
            note(Text::tr("The target's consumers will read schema ID %1 as %2. Samsa could not compare that with the "
                          "registry that the messages were written with.")
                     .arg(id.text(), schemaTitle(there)));
        }
    }

    /// Compares what the ID means in the two registries, and warns if it returns false.
    bool isSameSchema(const SchemaId& id, const client::Record& record, bool ofKey, const serdes::Schema& here,
                      const serdes::Schema& there) {
        const QString effect = Text::tr("IDs are sent unchanged, so its consumers will misread these messages.");
        if (here.name() != there.name()) {
            reportForeignId(Text::tr("Schema ID %1 is %2 in the source's registry, but %3 in the target's.")
                                .arg(id.text(), schemaTitle(here), schemaTitle(there)) +
                            u' ' + effect);
            return false;
        }
        const auto sourceText = m_source.versionWithId(ofKey, id);
        const auto targetText = m_target.versionWithId(ofKey, id);
        const bool hasTexts = sourceText && targetText;
        if (here.kind() != there.kind() || (hasTexts && draftsDiffer(*sourceText, *targetText)) ||
            m_source.read(record, ofKey) != m_target.read(record, ofKey)) {
            reportForeignId(
                Text::tr("Schema ID %1 (%2) has a different definition in the target's registry than in the "
                         "source's. IDs are sent unchanged, so its consumers may misread these messages.")
                    .arg(id.text(), schemaTitle(here)));
            return false;
        }
        if (!hasTexts && id.kind != SchemaId::Kind::Guid)
            detail(
                Text::tr("Schema ID %1 has the same name in both registries and reads a sampled message alike. Samsa "
                         "could not compare the two definitions.")
                    .arg(id.text()));
        return true;
    }

    bool belongsToSubject(const SchemaId& id, bool ofKey, const serdes::Schema& schema,
                          const registry::SchemaVersion& latest) {
        const SchemaId latestId{.kind = SchemaId::Kind::Number, .number = latest.id};
        if (id == latestId || m_target.versionWithId(ofKey, id))
            return true;
        // A subject does not list GUIDs, and only its recent versions were read.
        const auto expected = m_target.find(latestId, ofKey).schema;
        return expected && expected->kind() == schema.kind() && expected->name() == schema.name() &&
               (!schema.name().isEmpty() || id.kind != SchemaId::Kind::Number);
    }

    const Transfer& m_transfer;
    const MessageSummary& m_newest;
    TopicRegistry m_target;
    TopicRegistry m_source;
    QList<Finding> m_findings;
    bool m_usesSchemas = false;
    bool m_isRefused = false;
};

} // namespace

QList<Finding> checkSchemas(const Transfer& transfer) {
    return SchemaCheck(transfer).run();
}

} // namespace models::sending
