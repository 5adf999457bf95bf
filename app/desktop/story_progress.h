#pragma once
// Which of the sample's stories the user has done, by whatever way. Use it on the interface thread.

#include "models/workbench/services.h"
#include "ui/shell/main_window.h"

namespace app::desktop {

/// In the order of sampleStories().
enum class Story { FindOrder, SeeWhyBehind, SendAgain, Compact, GiveAccess };

/// The group that is stuck on a message in the sample.
inline const QString kStuckSampleGroup = QStringLiteral("accounting");

class StoryProgress : public QObject {
    Q_OBJECT
public:
    StoryProgress(models::workbench::Services& services, ui::shell::MainWindow& main, ui::shell::WindowState& state,
                  QObject* parent);

    /// Watches the cluster with this key from now on. A new `clusterId` begins with no story done.
    void follow(const QString& clusterKey, const QString& clusterId);
    [[nodiscard]] bool isDone(Story story) const;

signals:
    void changed();

private:
    void checkPlace(const ui::shell::Location& place);
    void checkHistory();
    void markDone(Story story);

    models::workbench::Services& m_services;
    ui::shell::WindowState& m_state;
    QString m_clusterKey;
    qint64 m_sinceMs = 0; ///< History may hold older entries of an earlier sample with the same name.
};

} // namespace app::desktop
