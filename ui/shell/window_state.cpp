#include "ui/shell/window_state.h"

#include "models/base/file_writer.h"
#include "models/base/window_content.h"

#include <QFile>
#include <QJsonDocument>
#include <QTimer>

namespace ui::shell {

namespace {
constexpr qint64 kFileBytesMax = 256 << 20; ///< The file holds drafts, which can be as large as messages.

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
        savable();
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
    for (const auto& group : m_root.keys())
        for (const auto& key : m_root.value(group).toObject().keys())
            if (key.contains(part))
                setValue(group, key, {});
    saveNow();
}

void WindowState::setContentRule(ContentRule rule) {
    m_root = savable();
    m_contentRule = std::move(rule);
}

QJsonObject WindowState::savable() {
    const auto before = std::exchange(m_savedContent, {});
    return models::window_file::withoutContent(m_root, [&](const QString& cluster, const QJsonValue& piece) {
        const Content content = m_contentRule ? m_contentRule(cluster) : Content::Saved;
        const std::pair entry(cluster, piece);
        const bool stays = content == Content::Saved || (content == Content::Undecided && before.contains(entry));
        if (stays)
            m_savedContent.append(entry);
        return stays;
    });
}

void WindowState::saveSoon() {
    if (!m_timer->isActive())
        m_timer->start();
}

void WindowState::saveNow() {
    m_timer->stop();
    m_root.insert(QStringLiteral("version"), kVersion);
    const QJsonDocument stored(savable());
    const auto written = models::writeFile(m_path, stored.toJson(QJsonDocument::Compact));
    const bool wasFailing = std::exchange(m_isFailing, !written);
    if (!written && !wasFailing)
        emit saveFailed(written.error().why);
}

} // namespace ui::shell
