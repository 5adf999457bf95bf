#pragma once
// The topics of one point, with a box to tick and the name that each ticked one is restored as.

#include "models/backup/catalog.h"
#include "ui/widgets/table_view.h"

namespace models::session {
class ClusterSession;
}

namespace ui::backups {

struct TickedTopic {
    models::backup::ListedTopic saved;
    QString target;
    bool targetExists = false;
};

class SavedTopicModel;

class SavedTopicTable : public widgets::TableView {
    Q_OBJECT
public:
    explicit SavedTopicTable(QWidget* parent);

    /// Topics that the new point has too stay ticked.
    void setPoint(const models::backup::ListedPoint& point);
    /// The cluster that they are restored to. Names that the user has not typed are filled in again.
    void setTarget(models::session::ClusterSession* session);
    /// Ticks the topics that the filter shows.
    void tickShown();
    void clearTicks();

    [[nodiscard]] QList<TickedTopic> ticked() const;
    /// A sentence if a name is invalid or comes twice.
    [[nodiscard]] QString problem() const;
    /// The gaps of the current row.
    [[nodiscard]] QStringList currentGaps() const;

signals:
    void ticksChanged(); ///< The ticks, their names, or what the cluster has under those names.

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;

private:
    void toggle(const QStringList& names);
    void editName(const QModelIndex& index);

    SavedTopicModel* m_topics;
};

} // namespace ui::backups
