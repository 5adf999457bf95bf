#pragma once
// Schemas out of a registry: each is fetched once, on a thread of its own, and kept; what cannot be had is remembered
// for a while, so that a registry that is slow, gone or locked is asked seldom and complained about once. Speaks the
// interface of Confluent's registry, as Karapace, Redpanda and Apicurio do. Any thread.

#include "models/registry/registry_config.h"
#include "models/serdes/decoder.h"
#include "models/serdes/encoder.h"

#include <chrono>
#include <functional>

#include <QHash>
#include <QSet>

namespace models::registry {

struct Timeouts {
    std::chrono::milliseconds answer{8'000};        ///< one request
    std::chrono::milliseconds schema{15'000};       ///< a schema with all that it refers to; find() waits no longer
    std::chrono::milliseconds afterFailure{30'000}; ///< before the same is asked for again
    std::chrono::milliseconds firstRetry{1'000};    ///< before a busy registry is asked again; doubles each time
};

/// One version of a subject, with all that is needed to write messages with it.
struct WritableSchema {
    int version = 0;
    serdes::SchemaIds ids = {};
    serdes::SchemaPointer schema = {};
    bool hasRules = false; ///< It has data contract rules, such as field encryption, which Samsa does not run.
};

/// Fetches a version, or the latest for -1, with its references. It blocks and keeps nothing. NotFound: there is no
/// such subject or version. Apicurio is asked for its global ID only if `needsGlobalId`.
Result<WritableSchema> fetchWritableSchema(const client::ClientConfig& connection, const QString& subject, int version,
                                           bool needsGlobalId);
/// The subjects that have the schema with this ID; empty if the registry does not say. `subject` selects the context.
/// It blocks.
QStringList fetchSubjectsOf(const client::ClientConfig& connection, const serdes::SchemaId& id, const QString& subject);

class Registry : public serdes::SchemaSource {
public:
    /// Asks nobody and reads no file before the first schema is wanted.
    explicit Registry(const client::ClientConfig& connection, const Timeouts& patience = {});
    ~Registry() override; ///< ends what is under way; waits for no answer
    Registry(const Registry&) = delete;
    Registry& operator=(const Registry&) = delete;

    /// Connections that are the same share one, for as long as anybody has it. Null: the connection names no registry.
    static std::shared_ptr<Registry> of(const client::ClientConfig& config);

    serdes::Lookup find(const serdes::SchemaId& id, Wait wait) override;
    serdes::Lookup findForSubject(const serdes::SchemaId& id, const QString& subject, Wait wait) override;
    std::optional<serdes::IdEvidence> evidenceOf(const serdes::SchemaId& id, const QString& topic, bool ofKey,
                                                 Wait wait) override;
    void noteUse(const QString& record, const QString& topic) override;
    /// As far as messages were read.
    [[nodiscard]] QHash<QString, QSet<QString>> topicsByRecord() const;

    /// Called on the registry's thread whenever something that was asked for is there, or is known not to come. Must
    /// only post. Until the token is gone.
    [[nodiscard]] std::shared_ptr<void> onAnswer(std::function<void()> told);

private:
    friend Result<WritableSchema> fetchWritableSchema(const client::ClientConfig&, const QString&, int, bool);
    friend QStringList fetchSubjectsOf(const client::ClientConfig&, const serdes::SchemaId&, const QString&);
    struct Private;
    std::unique_ptr<Private> m_private;
};

} // namespace models::registry
