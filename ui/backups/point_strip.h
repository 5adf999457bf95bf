#pragma once
// The points of a backup on a line of time, oldest first. One of them is chosen, by a click or with the arrow keys.

#include "models/backup/catalog.h"

#include <QListWidget>

namespace ui::backups {

class PointStrip : public QListWidget {
    Q_OBJECT
public:
    explicit PointStrip(QWidget* parent);

    /// Points that it has already keep their descriptions. It does not emit chosen().
    void setPoints(const QStringList& ids, const QString& chosen);
    void describe(const QString& id, const models::Result<models::backup::ListedPoint>& point);
    /// The descriptions stay in view until they are replaced.
    void markUnread();

    [[nodiscard]] QString chosenPoint() const;
    /// The newest point in view that has no description. Empty if there is none.
    [[nodiscard]] QString unreadInView() const;

signals:
    void chosen();
    void viewChanged();

protected:
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void fitHeight();
    bool m_isFilling = false;
};

} // namespace ui::backups
