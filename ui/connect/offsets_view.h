#pragma once
// A connector's offsets, with the forms that change them. It polls while it is visible.

#include "models/connect/connect_types.h"
#include "ui/changes/change_flow.h"

namespace models::changes {
class Poller;
}
namespace ui::widgets {
class PlainLabel;
class PlainTableView;
} // namespace ui::widgets

namespace ui::connect {

class OffsetsView : public QWidget {
    Q_OBJECT
public:
    OffsetsView(shell::PageContext& context, changes::ChangeFlow* flow, QWidget* parent);

    void setConnector(const models::connect::Connector& connector);
    void refresh();

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void showOffsets();
    void updateActions();
    [[nodiscard]] QList<models::connect::Offset> selected() const;
    void editSinkOffset();
    void editSourceOffsets();
    void resetSelected();

    changes::ChangeFlow* m_flow;
    models::changes::Poller* m_poller;
    models::connect::Connector m_connector;
    QList<models::connect::Offset> m_offsets;
    qint64 m_answeredMs = 0;
    QString m_problem;
    widgets::PlainTableView* m_table;
    widgets::PlainLabel* m_note;
    QAction* m_edit;
    QAction* m_reset;
    QAction* m_resetAll;
};

} // namespace ui::connect
