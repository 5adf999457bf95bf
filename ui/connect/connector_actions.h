#pragma once
// What can be done to the selected connectors. Each action applies to those of them for which it makes sense.

#include "models/connect/connect_settings.h"
#include "models/connect/connect_types.h"
#include "ui/changes/change_flow.h"

namespace ui::connect {

inline const QString kConnectorsKind = QStringLiteral("connectors");

/// Where a connector is edited.
shell::Location editorPlace(const QString& cluster, const models::connect::Connector& connector);
/// The Connect cluster of this name, or one without a name if the connection has none like it.
models::connect::ConnectCluster connectClusterNamed(const models::changes::ChangeService& changes, const QString& name);

class ConnectorActions : public QObject {
    Q_OBJECT
public:
    /// The actions work on pages of `pageKind`, while `owner` is visible.
    ConnectorActions(shell::PageContext& context, models::changes::ChangeService* changes, const QString& pageKind,
                     QWidget* owner);

    void setTargets(const QList<models::connect::Connector>& targets);
    void restartFailedOf(const QList<models::connect::Connector>& connectors);

    [[nodiscard]] changes::ChangeFlow* flow() const { return m_flow; }
    [[nodiscard]] shell::Action* restartFailed() const { return m_restartFailed; }
    [[nodiscard]] shell::Action* pause() const { return m_pause; }
    [[nodiscard]] shell::Action* resume() const { return m_resume; }
    [[nodiscard]] shell::Action* edit() const { return m_edit; }
    /// In the order of a menu.
    [[nodiscard]] const QList<QAction*>& all() const { return m_all; }

    static bool hasFailure(const models::connect::Connector& connector);

signals:
    void updated();

private:
    using Applies = bool (*)(const models::connect::Connector&);
    using MakeChange = std::function<models::operations::Change(const models::connect::Connector&)>;
    void start(const QList<models::connect::Connector>& connectors, Applies applies, const MakeChange& make);
    void setState(models::connect::State target, Applies applies);
    void update();

    changes::ChangeFlow* m_flow;
    QList<models::connect::Connector> m_targets;
    QList<QAction*> m_all;
    shell::Action* m_restartFailed;
    shell::Action* m_restart;
    shell::Action* m_pause;
    shell::Action* m_resume;
    shell::Action* m_stop;
    shell::Action* m_edit;
    shell::Action* m_group;
    shell::Action* m_delete;
    shell::Action* m_undo;
};

} // namespace ui::connect
