#pragma once
// Confluent's REST interface over the subjects: a request in, an answer out. Requests of any number of threads; those
// that change something go one after the other, and are answered when the cluster has them.

#include "app/registry/id_file.h"
#include "app/registry/request.h"
#include "app/registry/schema_language.h"
#include "app/registry/schemas_topic.h"

#include <map>
#include <mutex>
#include <shared_mutex>
#include <string>

namespace app::registry {

class Api {
public:
    Api(SchemaStore& topic, int replicas, IdFile ids = {})
        : m_topic(topic)
        , m_replicas(replicas)
        , m_ids(std::move(ids)) {}

    /// Reads the topic; before the first request.
    broker::Result<void> load(std::chrono::seconds patience);
    HttpReply handle(const HttpRequest& request);

private:
    struct Failure {    ///< thrown by what follows, answered by handle()
        int code = 500; ///< of Confluent's; its first three digits are HTTP's
        std::string message;
    };
    struct Posted { ///< a schema that somebody sent
        SchemaPointer schema;
        Version version;
        bool normalize = false;
        bool reusesLatest = false; ///< the request had no schema
    };

    Json route(const HttpRequest& request, std::string& text);
    /// Returns the subject that `subject` is an alias of, or `subject` itself. Locks m_state.
    [[nodiscard]] std::string followAlias(const std::string& subject) const;
    /// `hint`: see Subjects::findById.
    Json schemas(const HttpRequest& request, const std::vector<std::string>& path, const std::string& hint,
                 std::string& text);
    Json subjects(const HttpRequest& request, const std::vector<std::string>& path, std::string& text);
    Json compatibility(const HttpRequest& request, const std::vector<std::string>& path);
    Json config(const HttpRequest& request, const std::string& subject);
    Json mode(const HttpRequest& request, const std::string& subject);

    Json registerSchema(const HttpRequest& request, const std::string& subject);
    Json lookUp(const HttpRequest& request, const std::string& subject);
    Json deleteSubject(const std::string& subject, bool permanent);
    Json deleteVersion(const std::string& subject, const std::string& version, bool permanent);

    // With m_state locked by the caller:
    [[nodiscard]] const Subject& subjectOf(const std::string& subject, bool deletedToo) const;
    [[nodiscard]] const Version& versionOf(const std::string& subject, const std::string& version,
                                           bool deletedToo) const;
    [[nodiscard]] std::vector<NamedText> referencesOf(const std::string& subject,
                                                      const std::vector<Reference>& references) const;
    [[nodiscard]] SchemaPointer parsed(const std::string& subject, const Version& version) const;
    [[nodiscard]] static int idOrVersion(double number); ///< Throws if it needs more than 32 bits.
    [[nodiscard]] Posted posted(const HttpRequest& request, const std::string& subject, bool isNew) const;
    [[nodiscard]] const Version* same(const std::string& subject, const Posted& posted, bool deletedToo) const;
    [[nodiscard]] const Version* sameInContext(const std::string& subject, const Posted& posted) const;
    void inheritContract(const std::string& subject, Version& version) const;
    /// Returns the subject's setting, else its context's, else the global one, else null.
    [[nodiscard]] Json settingOf(const std::string& subject, const char* name) const;
    [[nodiscard]] std::string levelOf(const std::string& subject) const;
    [[nodiscard]] std::string modeOf(const std::string& subject) const;
    [[nodiscard]] std::vector<std::string> incompatible(const std::string& subject, const Posted& wanted,
                                                        std::vector<const Version*> versions) const;
    void refuseReferenced(const std::string& subject, int version) const;
    void checkWritable(const std::string& subject) const;
    [[nodiscard]] Json described(const std::string& subject, const Version& version, const HttpRequest& request) const;

    /// The cluster has them, then we have. With m_writing locked, and m_state not.
    void write(const std::vector<Entry>& entries);
    /// Reads the topic again. If it was deleted, first restores it from memory. With m_writing locked, and m_state not.
    broker::Result<void> reload(std::chrono::seconds patience);
    /// Reloads if the outcome of a write is unknown or, before a change, if the topic was deleted.
    void catchUp(bool beforeChange);

    SchemaStore& m_topic;
    const int m_replicas;
    std::mutex m_writing; ///< one change after the other; guards m_topic and what follows
    IdFile m_ids;
    std::string m_topicId;             ///< of the topic that m_subjects was read from
    bool m_topicLost = false;          ///< m_subjects has yet to be written to a new topic
    bool m_doubtful = false;           ///< something was sent, and nobody knows whether it arrived
    std::int64_t m_last = -1;          ///< offset
    mutable std::shared_mutex m_state; ///< guards m_subjects; taken after m_writing
    Subjects m_subjects;
    mutable std::mutex m_cache;                            ///< guards m_parsed; taken last
    mutable std::map<std::string, SchemaPointer> m_parsed; ///< by type, text and references
};

} // namespace app::registry
