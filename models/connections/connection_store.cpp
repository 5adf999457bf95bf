#include "models/connections/connection_store.h"

#include "models/base/future_then.h"
#include "models/connections/stored_connections.h"

#include <QDir>
#include <QFileInfo>

namespace models::connections {

ConnectionStore::ConnectionStore(std::shared_ptr<store::Database> database, QObject* parent) : QObject(parent), m_database(std::move(database)) {}

void ConnectionStore::load() {
    ++m_loading;
    task::then(m_database->run<QList<store::Row>>(selectProfiles), this, [this](const Result<QList<store::Row>>& rows) {
        --m_loading;
        m_loaded = true;
        m_loadError = rows ? std::optional<Error>() : rows.error();
        if (rows)
            take(*rows);
        else
            emit failed(rows.error());
        if (m_loading == 0) {
            m_touched.clear();
            m_notedClusters.clear();
        }
        emit loaded();
    });
}

void ConnectionStore::take(const QList<store::Row>& rows) {
    // The answer is older than what was saved or removed since it was asked for.
    QList<ConnectionProfile> profiles;
    QStringList withSecrets;
    for (const auto& row : rows) {
        if (const QString id = row[0].toString(); m_touched.contains(id)) {
            if (const auto* mine = find(id))
                profiles.append(*mine);
            continue;
        }
        ConnectionProfile profile;
        if (readProfile(row, profile))
            withSecrets.append(profile.id);
        profile.clusterId = m_notedClusters.value(profile.id, profile.clusterId);
        // Read again: what was fetched meanwhile stays in memory.
        if (const auto* mine = find(profile.id))
            for (auto it = mine->config.secrets.begin(); it != mine->config.secrets.end(); ++it)
                if (profile.secretNames.contains(it.key()))
                    profile.config.secrets.insert(it.key(), it.value());
        profiles.append(std::move(profile));
    }
    for (const auto& mine : m_profiles)
        if (m_touched.contains(mine.id) && std::none_of(profiles.begin(), profiles.end(), [&mine](const auto& profile) { return profile.id == mine.id; }))
            profiles.append(mine);
    m_profiles = std::move(profiles);
    // Their positions were counted without those that were read.
    for (int i = 0; i < m_profiles.size(); ++i)
        if (m_touched.contains(m_profiles[i].id))
            store(m_profiles[i], i);
    if (!withSecrets.isEmpty())
        scrub(withSecrets);
    emit changed();
    for (const auto& id : withSecrets)
        emit secretsFound(id);
}

void ConnectionStore::scrub(const QStringList& ids) {
    for (int i = 0; i < m_profiles.size(); ++i)
        if (ids.contains(m_profiles[i].id))
            store(m_profiles[i], i);
    // secure_delete overwrites the old row in the file; the log and the copies from before a migration still have it.
    const auto cleaned =
        m_database->run<void*>([path = m_database->path()](store::Connection& connection) -> Result<void*> {
            TRY(connection.query("PRAGMA wal_checkpoint(TRUNCATE)"));
            const QFileInfo file(path);
            for (const auto& copy :
                 file.dir().entryInfoList({file.fileName() + QStringLiteral(".before-*")}, QDir::Files))
                QFile::remove(copy.filePath());
            return nullptr;
        });
    task::then(cleaned, this, [this](const Result<void*>& done) {
        if (!done)
            emit failed(done.error());
    });
}

void ConnectionStore::noteCluster(const QString& id, const QString& clusterId) {
    for (auto& profile : m_profiles)
        if (profile.id == id && profile.clusterId != clusterId) {
            profile.clusterId = clusterId;
            if (m_loading > 0)
                m_notedClusters.insert(id, clusterId);
            // Only the ID is written, because a command may have changed or removed the connection meanwhile.
            task::then(storeClusterId(*m_database, id, clusterId), this, [this](const Result<void*>& done) {
                if (!done)
                    emit failed(done.error());
            });
        }
}

const ConnectionProfile* ConnectionStore::find(const QString& id) const {
    for (const auto& profile : m_profiles)
        if (profile.id == id)
            return &profile;
    return nullptr;
}

QString ConnectionStore::save(ConnectionProfile profile, QStringList* kept) {
    if (profile.id.isEmpty())
        profile.id = newConnectionId();
    // A secret that came in the wrong place is moved before anything can store it.
    for (const auto& name : profile.config.properties.keys())
        if (client::ClientConfig::isSecretName(name))
            profile.config.secrets.insert(name, profile.config.properties.take(name));
    for (const auto& name : profile.config.secrets.keys())
        if (!profile.secretNames.contains(name))
            profile.secretNames.append(name);
    if (kept != nullptr)
        *kept = profile.secretNames;
    int position = 0;
    while (position < m_profiles.size() && m_profiles[position].id != profile.id)
        ++position;
    const QString id = profile.id;
    if (position < m_profiles.size())
        m_profiles[position] = profile;
    else
        m_profiles.append(profile);
    if (m_loading > 0)
        m_touched.insert(id);
    store(profile, position);
    emit changed();
    return id;
}

void ConnectionStore::giveSecrets(const QString& id, const QMap<QString, QString>& secrets) {
    for (auto& profile : m_profiles)
        if (profile.id == id)
            for (auto it = secrets.begin(); it != secrets.end(); ++it)
                if (profile.secretNames.contains(it.key()))
                    profile.config.secrets.insert(it.key(), it.value());
}

void ConnectionStore::store(const ConnectionProfile& profile, int position) {
    task::then(storeProfile(*m_database, profile, position), this, [this](const Result<void*>& done) {
        if (!done)
            emit failed(done.error());
    });
}

void ConnectionStore::remove(const QString& id) {
    m_profiles.removeIf([&id](const ConnectionProfile& profile) { return profile.id == id; });
    if (m_loading > 0)
        m_touched.insert(id);
    task::then(deleteProfile(*m_database, id), this, [this](const Result<void*>& done) {
        if (!done)
            emit failed(done.error());
    });
    emit changed();
}

void ConnectionStore::move(int from, int to) {
    if (from < 0 || to < 0 || from >= m_profiles.size() || to >= m_profiles.size() || from == to)
        return;
    m_profiles.move(from, to);
    for (int i = 0; i < m_profiles.size(); ++i)
        store(m_profiles[i], i);
    emit changed();
}

} // namespace models::connections
