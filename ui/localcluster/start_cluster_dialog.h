#pragma once
// What a local cluster shall be: its name, how many brokers, settings over the defaults, where it listens. For a new
// one, or for one that exists, whose name, brokers and ports stay. The dialog waits until it is done: what is refused
// is said in it, and nothing that was typed is lost.

#include "models/localcluster/local_cluster_service.h"
#include "ui/widgets/dialog.h"

#include <QSet>

class QCheckBox;
class QFormLayout;
class QLineEdit;
class QPlainTextEdit;
class QSpinBox;

namespace ui::widgets {
class PlainLabel;
}

namespace ui::localcluster {

/// A valid name like the proposal. If that is among `taken`, it gets a number.
QString freeName(const QString& proposal, const QSet<QString>& taken);
/// Why a new cluster cannot have this name. It is empty for a good name, and for none.
QString nameProblem(const QString& name, const QSet<QString>& taken);

class StartClusterDialog : public widgets::Dialog {
    Q_OBJECT
public:
    /// For a new cluster. If the proposed name is among `taken`, it gets a number.
    StartClusterDialog(const QSet<QString>& taken, const models::localcluster::StartOptions& proposal, QWidget* near);
    /// Of one that exists; `runs`: it is restarted for new settings.
    StartClusterDialog(const models::localcluster::StartOptions& now, bool runs, QWidget* near);

    /// What was wished is done, or why it cannot be.
    void finish(const models::localcluster::Outcome& problem);

signals:
    void requested(const models::localcluster::StartOptions& options);

private:
    void make(const models::localcluster::StartOptions& now);
    void showMore();
    void check();
    [[nodiscard]] models::localcluster::StartOptions options() const;
    [[nodiscard]] bool listensElsewhere() const;
    QSet<QString> m_taken;
    bool m_exists = false;
    bool m_busy = false;
    models::localcluster::StartOptions m_now;
    QFormLayout* m_form = nullptr;
    QLineEdit* m_name = nullptr;
    QSpinBox* m_brokers = nullptr;
    QSpinBox* m_port = nullptr;
    QSpinBox* m_racks = nullptr;
    QSpinBox* m_logDirectories = nullptr;
    QLineEdit* m_kafka = nullptr;
    QCheckBox* m_secure = nullptr;
    QCheckBox* m_registry = nullptr;
    QCheckBox* m_keep = nullptr;
    QCheckBox* m_open = nullptr;
    QPlainTextEdit* m_settings = nullptr;
    QPlainTextEdit* m_listen = nullptr;
    QWidget* m_more = nullptr;
    widgets::PlainLabel* m_problem = nullptr;
    QAction* m_do = nullptr;
};

} // namespace ui::localcluster
