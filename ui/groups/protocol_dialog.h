#pragma once
// What only some groups have: the topology and tasks of a streams group, the deliveries and settings of a share group.

#include "ui/widgets/dialog.h"

namespace models::changes {
class ChangeService;
}
namespace models::session {
class ClusterSession;
struct Group;
} // namespace models::session

namespace ui::groups {

class ProtocolDialog : public widgets::Dialog {
    Q_OBJECT
public:
    ProtocolDialog(models::session::ClusterSession* session, models::changes::ChangeService* changes,
                   const models::session::Group& group, QWidget* near);

private:
    void showTopology(const models::session::Group& group);
    void showDeliveries(models::session::ClusterSession* session, models::changes::ChangeService* changes,
                        const QString& group);
    void showSettings(models::session::ClusterSession* session, const QString& group);
};

} // namespace ui::groups
