#pragma once
// Gathers the evidence on whether a topic's keys, or values, carry a schema ID (serdes/id_evidence.h).

#include "models/registry/subject_client.h"
#include "models/serdes/decoder.h"

#include <QDeadlineTimer>
#include <condition_variable>

namespace models::registry {

/// Gives `schema` the one of its subjects that is closest to the topic. It blocks, and fails only if the registry
/// might know better later.
Result<serdes::SubjectTie> findClosestSubject(SubjectClient& registry, SchemaVersion& schema, const QString& topic,
                                              bool ofKey);

/// Asks for the subjects, and reads a sample of the topic unless they settle the question. Each survey runs on a thread
/// of its own, which keeps this object alive. Any thread.
class IdSurveys : public std::enable_shared_from_this<IdSurveys> {
public:
    explicit IdSurveys(client::ClientConfig connection)
        : m_connection(std::move(connection)) {}

    /// It is empty while the first answer is on its way.
    std::optional<serdes::IdEvidence> evidenceOf(const serdes::SchemaId& id, const serdes::SchemaPointer& schema,
                                                 const QString& topic, bool ofKey, serdes::SchemaSource::Wait wait);
    /// `answered` is called on the survey's thread. Once this returns, the earlier function is not called any more.
    void setListener(std::function<void()> answered);

private:
    struct Survey {
        std::optional<serdes::IdEvidence> evidence;
        QDeadlineTimer repeat;
    };
    const client::ClientConfig m_connection;
    std::mutex m_mutex; ///< Guards the members below.
    std::condition_variable m_changed;
    std::map<std::tuple<serdes::SchemaId, QString, bool>, Survey> m_surveys;
    std::function<void()> m_answered;
};

} // namespace models::registry
