#include "models/registry/subject_catalog.h"

#include "models/base/task.h"
#include "models/registry/subject_reads.h"
#include "models/registry/text.h"

#include <QCoreApplication>
#include <QPointer>
#include <QSet>
#include <QThreadPool>

namespace models::registry {

namespace {

constexpr int kPage = 500; ///< schemas in one answer
constexpr int kWantedMax = 60;
constexpr qsizetype kVersionsAtFirst = 20; ///< Older ones are loaded when they are chosen.

SubjectFacts summaryOf(const SchemaVersion& latest) {
    SubjectFacts summary{.name = latest.subject,
                         .type = latest.schema.type,
                         .version = latest.version,
                         .id = latest.id,
                         .references = static_cast<int>(latest.schema.references.size()),
                         .fields = fieldNamesIn(latest.schema)};
    for (const auto& reference : latest.schema.references)
        summary.referenced.append(reference.subject);
    return summary;
}

Result<QList<SubjectFacts>> readSummaries(SubjectClient& client, int offset) {
    const auto page = TRY(client.latest(offset, kPage));
    QList<SubjectFacts> summaries;
    for (const auto& version : page)
        summaries.append(summaryOf(version));
    return summaries;
}

} // namespace

/// The connections to one registry. A catalog that moves on leaves them behind; their threads end with their last
/// questions.
struct SubjectCatalog::Worker {
    struct Asker {
        explicit Asker(const client::ClientConfig& connection)
            : client(connection) {
            pool.setMaxThreadCount(1);
            pool.setObjectName(QStringLiteral("subjects"));
        }
        SubjectClient client;
        QThreadPool pool; ///< joined first: its work uses the client
    };
    explicit Worker(const client::ClientConfig& connection)
        : subject(connection)
        , list(connection) {}
    Asker subject, list;
};

QList<int> SubjectDetail::alive() const {
    QList<int> all;
    for (const int version : versions)
        if (!deleted.contains(version))
            all.append(version);
    return all;
}

QString SubjectDetail::effectiveLevel(const QString& defaultLevel) const {
    if (versions.isEmpty() || !isLevelKnown)
        return {};
    return level.isEmpty() ? defaultLevel : level;
}

SubjectCatalog::SubjectCatalog(QObject* parent)
    : QObject(parent) {}

SubjectCatalog::~SubjectCatalog() {
    leave();
}

/// Its thread ends when its question has noticed: not here.
void SubjectCatalog::leave() {
    if (!m_worker)
        return;
    m_worker->subject.client.cancel();
    m_worker->list.client.cancel();
    task::start([old = std::exchange(m_worker, nullptr)]() mutable { old.reset(); });
}

template <class T>
void SubjectCatalog::ask(std::function<T(SubjectClient&)> question, std::function<void(T)> take, Lane lane) {
    if (!m_worker)
        return;
    auto& asker = lane == Lane::List ? m_worker->list : m_worker->subject;
    // A bare pointer: the pool ends before the client does, and waits for its work.
    asker.pool.start([self = QPointer<SubjectCatalog>(this), worker = std::weak_ptr<Worker>(m_worker),
                      client = &asker.client, question = std::move(question), take = std::move(take)] {
        auto answer = question(*client);
        QMetaObject::invokeMethod(
            QCoreApplication::instance(),
            [self, worker, take, answer = std::move(answer)]() mutable {
                if (self && self->m_worker && self->m_worker == worker.lock())
                    take(std::move(answer));
            },
            Qt::QueuedConnection);
    });
}

void SubjectCatalog::open(const client::ClientConfig& connection) {
    if (m_usesSampleData)
        return;
    if (connection == m_connection && (m_worker || m_state == State::None))
        return;
    m_connection = connection;
    leave();
    m_list = {};
    m_places.clear();
    m_detail = {};
    m_versions.clear();
    m_isLoadingVersion = false;
    m_isChecking = false;
    m_fetchIndividually = false;
    auto worker = std::make_shared<Worker>(connection);
    m_url = worker->list.client.url();
    m_state = State::None;
    if (worker->list.client.isNamed()) {
        m_worker = std::move(worker);
        refresh();
    }
    emit changed();
}

void SubjectCatalog::refresh(bool quietly) {
    if (!m_worker || (quietly && m_listRequested))
        return;
    m_listRequested = true;
    if (m_state != State::Known && !quietly)
        m_state = State::Asking;
    m_asked.clear();
    ask<Result<SubjectList>>(readSubjects, [this](const Result<SubjectList>& list) {
        m_listRequested = false;
        if (!list && m_state == State::Failed && m_error.code == list.error().code)
            return; // said already; libcurl's words have a time in them
        if (!list) {
            m_state = State::Failed;
            m_error = list.error();
            emit changed();
            return;
        }
        // What was known of a subject stands until it is heard again.
        auto fresh = *list;
        for (auto& each : fresh.subjects)
            if (const auto known = m_places.constFind(each.name); known != m_places.cend()) {
                const auto& before = m_list.subjects.at(*known);
                const bool deleted = each.deleted;
                each = before;
                each.deleted = deleted;
                if (m_fetchIndividually)
                    each.type.clear(); // It is requested again when it becomes visible.
            }
        m_list = std::move(fresh);
        m_places.clear();
        for (int i = 0; i < m_list.subjects.size(); ++i)
            m_places.insert(m_list.subjects.at(i).name, i);
        m_state = State::Known;
        m_isStale = false;
        m_versions.clear(); // a subject that was deleted permanently begins with version 1 again
        emit changed();
        fetchLatest(0);
        if (!m_looked.isEmpty())
            look(m_looked);
    });
    if (!quietly)
        emit changed();
}

void SubjectCatalog::checkForChanges() {
    if (!m_worker || m_usesSampleData || m_state != State::Known || m_listRequested || m_isChecking)
        return;
    m_isChecking = true;
    ask<Result<bool>>(
        [known = m_list, detail = m_detail](SubjectClient& client) -> Result<bool> {
            const auto isSame = [](const SubjectFacts& a, const SubjectFacts& b) {
                return a.name == b.name && a.deleted == b.deleted;
            };
            const SubjectList list = TRY(readSubjects(client));
            if (list.level != known.level || !std::ranges::equal(list.subjects, known.subjects, isSame))
                return true;
            if (detail.name.isEmpty())
                return false;
            const SubjectDetail now = readSubjectDetail(client, detail.name);
            return !now.error && now != detail;
        },
        [this](const Result<bool>& hasChanged) {
            m_isChecking = false;
            if (std::exchange(m_isStale, !hasChanged) != !hasChanged)
                emit changed();
            // A refused login puts the catalog into the state Failed, in which it is not tried again.
            if (hasChanged ? *hasChanged : hasChanged.error().code == ErrorCode::AuthenticationFailed)
                refresh(true);
        },
        Lane::List);
}

void SubjectCatalog::fetchLatest(int offset) {
    ask<Result<QList<SubjectFacts>>>([offset](SubjectClient& client) { return readSummaries(client, offset); },
                                     [this, offset](const Result<QList<SubjectFacts>>& answer) {
                                         m_fetchIndividually = !answer;
                                         if (!answer) // one that cannot: what is in sight is asked for by itself
                                             return;
                                         takeFacts(*answer);
                                         // A registry that knows no pages answers with all.
                                         if (answer->size() == kPage && offset < m_list.subjects.size())
                                             fetchLatest(offset + kPage);
                                     },
                                     Lane::List);
}

QHash<QString, QSet<QString>> topicsOfSubjects(const QList<SubjectFacts>& subjects, const QSet<QString>& topics,
                                               const QHash<QString, QSet<QString>>& byRecord) {
    QHash<QString, QStringList> referenced;
    QList<std::pair<QString, QString>> todo; // subject and topic
    for (const auto& subject : subjects) {
        referenced.insert(subject.name, subject.referenced);
        todo.append(
            {subject.name, topicOfSubject(subject.name, [&](const QString& name) { return topics.contains(name); })});
        for (const auto& topic : byRecord.value(subject.name))
            todo.append({subject.name, topic});
    }
    QHash<QString, QSet<QString>> used;
    while (!todo.isEmpty()) {
        const auto [subject, topic] = todo.takeLast();
        if (!topics.contains(topic) || used[subject].contains(topic))
            continue;
        used[subject].insert(topic);
        for (const auto& further : referenced.value(subject))
            todo.append({further, topic});
    }
    return used;
}

void SubjectCatalog::takeFacts(const QList<SubjectFacts>& subjects) {
    bool news = false;
    for (SubjectFacts now : subjects) {
        const auto place = m_places.constFind(now.name);
        if (place == m_places.cend())
            continue;
        auto& known = m_list.subjects[*place];
        now.deleted = known.deleted;
        news |= known != now;
        known = now;
    }
    if (news)
        emit changed();
}

void SubjectCatalog::want(const QStringList& subjects) {
    QStringList wanted;
    for (const auto& name : subjects)
        if (const auto place = m_places.constFind(name); place != m_places.cend() &&
                                                         m_list.subjects.at(*place).type.isEmpty() &&
                                                         !m_asked.contains(name) && wanted.size() < kWantedMax)
            wanted.append(name);
    if (wanted.isEmpty())
        return;
    m_asked += wanted;
    ask<QList<SubjectFacts>>(
        [wanted](SubjectClient& client) {
            QList<SubjectFacts> found;
            for (const auto& name : wanted) {
                const auto version = readNewestVersion(client, name);
                if (version)
                    found.append(summaryOf(*version));
                else if (version.error().code != ErrorCode::NotFound &&
                         version.error().code != ErrorCode::NotAuthorized)
                    break; // it does not answer now
            }
            return found;
        },
        [this](const QList<SubjectFacts>& found) { takeFacts(found); }, Lane::List);
}

void SubjectCatalog::look(const QString& subject) {
    m_looked = subject;
    if (m_usesSampleData)
        return;
    const int turn = ++*m_looks;
    m_isLoadingVersion = false;
    if (subject != m_detail.name) {
        m_detail = {};
        m_versions.clear();
        m_wantedVersions.clear();
        emit detailChanged();
    }
    if (subject.isEmpty())
        return;
    ask<SubjectDetail>(
        [subject, turn, looks = m_looks](SubjectClient& client) {
            return turn == *looks ? readSubjectDetail(client, subject) : SubjectDetail();
        },
        [this, turn](const SubjectDetail& detail) {
            if (turn != *m_looks)
                return;
            m_detail = detail;
            emit detailChanged();
            loadNextVersion();
        });
}

void SubjectCatalog::wantVersions(const QList<int>& versions) {
    m_wantedVersions = versions;
    loadNextVersion();
}

/// One at a time, so that other questions get their turn and a slow registry has no queue to work off.
void SubjectCatalog::loadNextVersion() {
    if (m_isLoadingVersion || !m_worker)
        return;
    QList<int> candidates = m_wantedVersions;
    const bool isFailing = std::ranges::any_of(std::as_const(m_versions), [](const auto& each) { return !each; });
    if (!isFailing)
        candidates += QList<int>(m_detail.versions.crbegin(), m_detail.versions.crend()).mid(0, kVersionsAtFirst);
    candidates.removeIf([this](int each) { return m_versions.contains(each) || !m_detail.versions.contains(each); });
    if (candidates.isEmpty())
        return;
    m_isLoadingVersion = true;
    const int version = candidates.first(), turn = *m_looks;
    ask<Result<ParsedSchemaPointer>>(
        [subject = m_detail.name, version, turn, looks = m_looks](SubjectClient& client) {
            return turn == *looks ? fetchParsedVersion(client, subject, version) : ParsedSchemaPointer();
        },
        [this, version, turn](const Result<ParsedSchemaPointer>& answer) {
            if (turn != *m_looks)
                return;
            m_versions.insert(version, answer);
            m_isLoadingVersion = false;
            loadNextVersion();
            emit versionsChanged();
        });
}

void SubjectCatalog::review(const SchemaVersion& draft, QObject* context,
                            std::function<void(const DraftReview&)> deliver) {
    if (!m_worker) { // switched off meanwhile
        deliver({parseVersion(draft, {}),
                 fail(ErrorCode::Unsupported, draft.subject, Text::tr("the connection has no schema registry"))});
        return;
    }
    ask<DraftReview>(
        [draft](SubjectClient& client) {
            return DraftReview{resolveVersion(client, draft), client.problems(draft.subject, draft.schema)};
        },
        [receiver = QPointer<QObject>(context), deliver = std::move(deliver)](const DraftReview& answer) {
            if (receiver)
                deliver(answer);
        });
}

void SubjectCatalog::findId(int id, QObject* context,
                            std::function<void(const Result<QList<SchemaVersion>>&)> deliver) {
    ask<Result<QList<SchemaVersion>>>([id](SubjectClient& client) { return client.versionsWithId(id, {}); },
                                      [receiver = QPointer<QObject>(context),
                                       deliver = std::move(deliver)](const Result<QList<SchemaVersion>>& found) {
                                          if (receiver)
                                              deliver(found);
                                      });
}

} // namespace models::registry
