#pragma once
// The backups and kept copies of a cluster. It needs no connection, because backups matter most when there is none.

#include "models/backup/catalog.h"
#include "models/store/backup_notes.h"
#include "ui/changes/change_flow.h"

namespace models::audit {
class AuditLog;
}
namespace models::changes {
class Poller;
}
namespace models::session {
class ClusterSession;
}
namespace ui::widgets {
class Card;
class SearchField;
class StateStack;
} // namespace ui::widgets

namespace ui::backups {

class CopiesCard;
class PlaceReader;
class PointsCard;
class RestorePanel;
class SavedTopicTable;

class BackupsPage : public shell::Page {
    Q_DECLARE_TR_FUNCTIONS(BackupsPage)
public:
    struct Cluster {
        models::session::ClusterSession* session = nullptr;
        models::changes::ChangeService* changes = nullptr;
    };
    struct Tools {
        Cluster cluster;
        models::audit::AuditLog* audit = nullptr;  ///< It may be null.
        std::function<QList<Cluster>()> connected; ///< The clusters that a backup can be restored to.
        std::function<bool()> hasMasks;
    };
    BackupsPage(shell::PageContext& context, Tools tools, QWidget* parent);

    void open(const shell::Location& place) override { m_location = place; }
    [[nodiscard]] shell::Location location() const override { return m_location; }
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] shell::Pill banner() const override;
    [[nodiscard]] QStringList status() const override;
    QWidget* firstFocus() override;

protected:
    void showEvent(QShowEvent* event) override;

private:
    // backups_page.cpp shows the places and their points.
    void addCards();
    widgets::Card* makeTopicsCard(QWidget* parent);
    void takeStatus(const models::operations::Answer& status);
    void showPlace(const QString& place);
    void showAddress(const models::backup::Address& address);
    void readPlace();
    void takeCatalog();
    void takePoint(const QString& id, const models::Result<models::backup::ListedPoint>& point);
    void showFailure(const QString& title, const models::Error& error);
    void showPlaces();
    void showRemark();
    void showProgress();
    [[nodiscard]] models::store::BackupNote note() const;
    /// Whether the table has the topics of the point that is chosen.
    [[nodiscard]] bool showsChosenPoint() const;

    // backups_page_actions.cpp starts changes.
    void addActions();
    void updateActions();
    void followTicks();
    void followClusters();
    void followTarget();
    void verify();
    void restore();
    /// Opens the form of an operation with the place, the point, and what was entered for a restore.
    void openForm(const QString& operation, changes::ChangeFlow* flow);
    [[nodiscard]] changes::ChangeFlow* targetFlow() const;

    Tools m_tools;
    changes::ChangeFlow* m_flow;
    QHash<QString, QPointer<changes::ChangeFlow>> m_flows; ///< Those of other clusters, by their keys.
    models::changes::Poller* m_poller;
    QPointer<models::changes::Poller> m_targetPoller; ///< It follows a restore to another cluster.
    PlaceReader* m_reader;
    PointsCard* m_points = nullptr;
    widgets::StateStack* m_states = nullptr;
    widgets::Card* m_topicsCard = nullptr;
    widgets::SearchField* m_filter = nullptr;
    SavedTopicTable* m_topics = nullptr;
    RestorePanel* m_panel = nullptr;
    CopiesCard* m_copies = nullptr;
    shell::Action *m_create = nullptr, *m_browse = nullptr, *m_verify = nullptr, *m_prune = nullptr,
                  *m_forget = nullptr, *m_reload = nullptr, *m_restore = nullptr, *m_open = nullptr, *m_more = nullptr;
    QAction *m_review = nullptr, *m_unlock = nullptr, *m_tickAll = nullptr, *m_tickNone = nullptr;

    shell::Location m_location;
    std::optional<models::operations::Answer> m_status, m_targetStatus; ///< The answers of `backup status`.
    QList<models::store::BackupNote> m_notes;
    QMap<QString, models::backup::Address> m_addresses; ///< The places that were opened here, with their passphrases.
    QString m_place;
    QString m_verifying;                 ///< The place that is being verified.
    models::backup::ListedPoint m_point; ///< The one in the table.
    QString m_answeredPoint;             ///< The chosen point, once it has been read or has failed.
};

} // namespace ui::backups
