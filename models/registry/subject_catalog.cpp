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
constexpr int kTextsKept = 200;
constexpr int kWantedMax = 60;

QString textKey(const QString& subject, int version) {
    return QStringLiteral("%1 %2").arg(version).arg(subject);
}

} // namespace

/// One connection to one registry. A book that moves on leaves it behind; its thread ends with its last question.
struct SubjectCatalog::Worker {
    explicit Worker(const client::ClientConfig& connection)
        : client(connection) {
        pool.setMaxThreadCount(1);
        pool.setObjectName(QStringLiteral("subjects"));
    }
    SubjectClient client;
    QThreadPool pool; ///< joined first: its work uses the client
};

QList<int> SubjectDetail::alive() const {
    QList<int> all;
    for (const int version : versions)
        if (!deleted.contains(version))
            all.append(version);
    return all;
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
    m_worker->client.cancel();
    task::start([old = std::exchange(m_worker, nullptr)]() mutable { old.reset(); });
}

template <class T>
void SubjectCatalog::ask(std::function<T(SubjectClient&)> question, std::function<void(T)> take) {
    if (!m_worker)
        return;
    // A bare pointer: the pool ends before the client does, and waits for its work.
    m_worker->pool.start([self = QPointer<SubjectCatalog>(this), worker = std::weak_ptr<Worker>(m_worker),
                          client = &m_worker->client, question = std::move(question), take = std::move(take)] {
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
    m_texts.clear();
    m_textProblems.clear();
    m_fetchIndividually = false;
    auto worker = std::make_shared<Worker>(connection);
    m_url = worker->client.url();
    m_state = State::None;
    if (worker->client.isNamed()) {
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
    m_textProblems.clear();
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
        m_texts.clear(); // a subject that was deleted permanently begins with version 1 again
        emit changed();
        fetchLatest(0);
        if (!m_looked.isEmpty())
            look(m_looked);
    });
    if (!quietly)
        emit changed();
}

void SubjectCatalog::fetchLatest(int offset) {
    ask<Result<QList<SchemaVersion>>>([offset](SubjectClient& client) { return client.latest(offset, kPage); },
                                      [this, offset](const Result<QList<SchemaVersion>>& answer) {
                                          m_fetchIndividually = !answer;
                                          if (!answer) // one that cannot: what is in sight is asked for by itself
                                              return;
                                          takeFacts(*answer);
                                          // A registry that knows no pages answers with all.
                                          if (answer->size() == kPage && offset < m_list.subjects.size())
                                              fetchLatest(offset + kPage);
                                      });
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

void SubjectCatalog::takeFacts(const QList<SchemaVersion>& versions) {
    bool news = false;
    for (const auto& each : versions) {
        const auto place = m_places.constFind(each.subject);
        if (place == m_places.cend())
            continue;
        auto& facts = m_list.subjects[*place];
        SubjectFacts now{facts.name,   facts.deleted, each.schema.type,
                         each.version, each.id,       static_cast<int>(each.schema.references.size())};
        for (const auto& reference : each.schema.references)
            now.referenced.append(reference.subject);
        news |= !(facts == now);
        facts = now;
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
    ask<QList<SchemaVersion>>(
        [wanted](SubjectClient& client) {
            QList<SchemaVersion> found;
            for (const auto& name : wanted) {
                const auto version = readNewestVersion(client, name);
                if (version)
                    found.append(*version);
                else if (version.error().code != ErrorCode::NotFound &&
                         version.error().code != ErrorCode::NotAuthorized)
                    break; // it does not answer now
            }
            return found;
        },
        [this](const QList<SchemaVersion>& found) { takeFacts(found); });
}

void SubjectCatalog::look(const QString& subject) {
    m_looked = subject;
    if (m_usesSampleData)
        return;
    if (subject.isEmpty()) {
        m_detail = {};
        emit detailChanged();
        return;
    }
    ask<SubjectDetail>([subject](SubjectClient& client) { return readSubjectDetail(client, subject); },
                       [this](const SubjectDetail& detail) {
                           if (detail.name != m_looked)
                               return;
                           if (detail == m_detail) {
                               emit textReceived(); // schemas may have gone with refresh()
                               return;
                           }
                           m_detail = detail;
                           emit detailChanged();
                       });
}

const SchemaVersion* SubjectCatalog::text(const QString& subject, int version) {
    const QString key = textKey(subject, version);
    if (const auto known = m_texts.constFind(key); known != m_texts.cend())
        return &*known;
    if (m_textProblems.contains(key))
        return nullptr;
    m_textProblems.insert(key, {}); // asked
    ask<Result<SchemaVersion>>(
        [subject, version](SubjectClient& client) { return client.version(subject, version, true); },
        [this, key](const Result<SchemaVersion>& answer) {
            if (m_texts.size() >= kTextsKept)
                m_texts.clear();
            if (answer) {
                m_texts.insert(key, *answer);
                m_textProblems.remove(key);
            } else {
                m_textProblems.insert(key, answer.error().why);
            }
            emit textReceived();
        });
    return nullptr;
}

QString SubjectCatalog::textProblem(const QString& subject, int version) const {
    return m_textProblems.value(textKey(subject, version));
}

void SubjectCatalog::check(const QString& subject, const SchemaDraft& schema, QObject* context,
                           std::function<void(const Result<QStringList>&)> deliver) {
    if (!m_worker) { // switched off meanwhile
        deliver(fail(ErrorCode::Unsupported, subject, Text::tr("the connection has no schema registry")));
        return;
    }
    ask<Result<QStringList>>(
        [subject, schema](SubjectClient& client) { return client.problems(subject, schema); },
        [receiver = QPointer<QObject>(context), deliver = std::move(deliver)](const Result<QStringList>& answer) {
            if (receiver)
                deliver(answer);
        });
}

} // namespace models::registry
