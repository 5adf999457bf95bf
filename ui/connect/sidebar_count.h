#pragma once
// What the sidebar says after "Connectors". Hidden pages do not poll, so the text expires instead of growing old.

#include <QTimer>

namespace ui::connect {

class SidebarCount : public QObject {
    Q_OBJECT
public:
    explicit SidebarCount(QObject* session);
    /// Returns null if `session` is null or has none yet.
    static SidebarCount* of(const QObject* session);

    [[nodiscard]] const QString& text() const { return m_text; }
    void setText(const QString& text);

signals:
    void changed();

private:
    QString m_text;
    QTimer m_expiry;
};

} // namespace ui::connect
