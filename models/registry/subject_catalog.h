#pragma once
// The subjects of a connection's registry for the window: names at once, what else is known of them as it comes, one
// subject with its versions when it is looked at. Interface thread; two threads of its own ask.

#include "models/client/client_config.h"
#include "models/registry/parsed_schema.h"

#include <QHash>
#include <QObject>
#include <QSet>
#include <atomic>
#include <functional>
#include <memory>
#include <optional>

namespace models::registry {

struct SubjectFacts {
    QString name;
    bool deleted = false;
    QString type; ///< empty: not known yet
    int version = 0, id = 0;
    int references = 0;
    QStringList referenced = {}; ///< their subjects
    QStringList fields = {};     ///< The names of the latest version's fields.
    bool operator==(const SubjectFacts&) const = default;
};

/// The topics that use each subject: by its name, by the records that were seen in them (Registry::topicsByRecord), and
/// through the subjects that refer to it.
QHash<QString, QSet<QString>> topicsOfSubjects(const QList<SubjectFacts>& subjects, const QSet<QString>& topics,
                                               const QHash<QString, QSet<QString>>& byRecord);

/// A subject that is looked at.
struct SubjectDetail {
    QString name;
    QList<int> versions; ///< rising; deleted ones too
    QList<int> deleted;
    QString level; ///< its own; empty = that of all
    std::optional<Error> error;
    bool isLevelKnown = true; ///< False if the registry did not say whether it has a level of its own.
    [[nodiscard]] QList<int> alive() const;
    /// Its own level or else the default. Empty if that is not known.
    [[nodiscard]] QString effectiveLevel(const QString& defaultLevel) const;
    bool operator==(const SubjectDetail&) const = default;
};

/// Everything that is known when a list was asked for.
struct SubjectList {
    QList<SubjectFacts> subjects;
    QString level; ///< of all
    bool mayBeIncomplete = false;
};

/// What is known about a schema that has not been registered yet.
struct DraftReview {
    ParsedSchemaPointer parsed;
    Result<QStringList> refusals; ///< Why the registry would not take it, in its words.
};

class SubjectCatalog : public QObject {
    Q_OBJECT
public:
    enum class State { None, Asking, Known, Failed };
    explicit SubjectCatalog(QObject* parent = nullptr);
    ~SubjectCatalog() override;

    /// Another registry, or another login, is asked anew. None: the connection names no registry.
    void open(const client::ClientConfig& connection);
    /// `quietly`: what failed is shown as failed until there is an answer.
    void refresh(bool quietly = false);
    /// Refreshes if another client has changed the subjects, or the one in detail().
    void checkForChanges();
    /// True if the last check got no answer, so that what is known may be out of date.
    [[nodiscard]] bool isStale() const { return m_isStale; }
    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] const Error& error() const { return m_error; }
    [[nodiscard]] const QString& url() const { return m_url; }
    [[nodiscard]] const QList<SubjectFacts>& subjects() const { return m_list.subjects; }
    /// True if the registry may have more subjects than it lists.
    [[nodiscard]] bool mayBeIncomplete() const { return m_list.mayBeIncomplete; }
    [[nodiscard]] const QString& level() const { return m_list.level; }
    /// Type and version of these, where they are not known yet: what is in sight.
    void want(const QStringList& subjects);
    /// Versions and level of one; detail() has them when detailChanged comes. Its latest versions are then loaded.
    void look(const QString& subject);
    [[nodiscard]] const SubjectDetail& detail() const { return m_detail; }
    /// Loads these versions of the subject in detail() before any others.
    void wantVersions(const QList<int>& versions);
    /// The versions of the subject in detail() that have been asked for and answered.
    [[nodiscard]] const QMap<int, Result<ParsedSchemaPointer>>& versions() const { return m_versions; }
    /// Parses a new version with its references, and asks the registry what it would say to it.
    void review(const SchemaVersion& draft, QObject* context, std::function<void(const DraftReview&)> deliver);
    /// Asks for the subjects and versions that have a schema ID.
    void findId(int id, QObject* context, std::function<void(const Result<QList<SchemaVersion>>&)> deliver);

signals:
    void changed(); ///< state, subjects or level
    void detailChanged();
    void versionsChanged();

private:
    friend struct SubjectFiller; ///< tests/support: shows subjects that nobody has to serve
    struct Worker;
    /// The list has a lane of its own, so that the subject that is looked at never waits for thousands of others.
    enum class Lane { Subject, List };
    template <class T>
    void ask(std::function<T(class SubjectClient&)> question, std::function<void(T)> take, Lane lane = Lane::Subject);
    void takeFacts(const QList<SubjectFacts>& subjects);
    void loadNextVersion();
    void fetchLatest(int offset);
    void leave();

    std::shared_ptr<Worker> m_worker;
    client::ClientConfig m_connection;
    State m_state = State::None;
    Error m_error;
    QString m_url;
    SubjectList m_list;
    QHash<QString, int> m_places; ///< of the subjects
    QStringList m_asked;          ///< of those in sight
    SubjectDetail m_detail;
    QString m_looked;
    /// Counts the calls of look(). The thread skips the questions about a subject that the user has already left.
    std::shared_ptr<std::atomic<int>> m_looks = std::make_shared<std::atomic<int>>(0);
    QMap<int, Result<ParsedSchemaPointer>> m_versions;
    QList<int> m_wantedVersions;
    bool m_isLoadingVersion = false;
    bool m_listRequested = false;
    bool m_isChecking = false, m_isStale = false;
    bool m_fetchIndividually = false; ///< the registry does not tell of all subjects at once
    bool m_usesSampleData = false;    ///< what is shown is made up
};

} // namespace models::registry
