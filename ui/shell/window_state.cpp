#include "ui/shell/window_state.h"

#include "models/base/file_writer.h"

#include <QFile>
#include <QJsonDocument>
#include <QTimer>

namespace ui::shell {

namespace {
constexpr qint64 kFileBytesMax = 256 << 20; ///< The file holds drafts, which can be as large as messages.

/// Keeps either the keys that have `part` in them, or the others.
QJsonObject filtered(QJsonObject root, const QString& part, bool keepsMatches) {
    for (const auto& group : root.keys()) {
        if (!root.value(group).isObject())
            continue;
        QJsonObject inner = root.value(group).toObject();
        for (const auto& key : inner.keys())
            if (key.contains(part) != keepsMatches)
                inner.remove(key);
        root.insert(group, inner);
    }
    return root;
}

QJsonObject merged(QJsonObject root, const QJsonObject& more) {
    for (const auto& group : more.keys()) {
        const QJsonObject added = more.value(group).toObject();
        QJsonObject inner = root.value(group).toObject();
        for (const auto& key : added.keys())
            inner.insert(key, added.value(key));
        if (!added.isEmpty())
            root.insert(group, inner);
    }
    return root;
}
} // namespace

WindowState::WindowState(const QString& path, QObject* parent) : QObject(parent), m_path(path), m_timer(new QTimer(this)) {
    m_timer->setSingleShot(true);
    m_timer->setInterval(kSaveAfterMs);
    connect(m_timer, &QTimer::timeout, this, &WindowState::saveNow);
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return;
    const QJsonObject root = QJsonDocument::fromJson(file.read(std::min(file.size(), kFileBytesMax))).object();
    file.close();
    if (root.value(QStringLiteral("version")).toInt() == kVersion) {
        m_root = root;
        m_read = filtered(root, kRecentSearches, true);
        return;
    }
    // Of another Samsa, or damaged: kept for whoever wants it, and begun anew.
    QFile::remove(path + QStringLiteral(".aside"));
    QFile::rename(path, path + QStringLiteral(".aside"));
}

WindowState::~WindowState() {
    if (m_timer->isActive())
        saveNow();
}

QVariant WindowState::value(const QString& group, const QString& key) const { return m_root.value(group).toObject().value(key).toVariant(); }

void WindowState::setValue(const QString& group, const QString& key, const QVariant& value) {
    QJsonObject inner = m_root.value(group).toObject();
    const QJsonValue json = QJsonValue::fromVariant(value);
    if (inner.value(key) == json)
        return;
    if (json.isNull() || json.isUndefined())
        inner.remove(key);
    else
        inner.insert(key, json);
    m_root.insert(group, inner);
    m_timer->start();
}

void WindowState::forget(const QString& part) {
    m_root = filtered(m_root, part, false);
    m_read = filtered(m_read, part, false);
    saveNow();
}

void WindowState::saveNow() {
    m_timer->stop();
    m_root.insert(QStringLiteral("version"), kVersion);
    const QJsonDocument stored(merged(filtered(m_root, kRecentSearches, false), m_read));
    const auto written = models::writeFile(m_path, stored.toJson(QJsonDocument::Compact));
    const bool wasFailing = std::exchange(m_isFailing, !written);
    if (!written && !wasFailing)
        emit saveFailed(written.error().why);
}

} // namespace ui::shell
