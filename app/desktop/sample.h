#pragma once
// The sample in the window: it starts a cluster and the demo load, and offers the stories and the pause in the
// sidebar's foot. Use it on the interface thread. It must not outlive the Window that creates it.

#include "app/demo/traffic.h"
#include "models/workbench/services.h"
#include "ui/shell/main_window.h"

namespace app::desktop {

class StoryProgress;

/// One of the jobs for which the demo load leaves something to do (app/demo/stories.h).
struct SampleStory {
    QString icon;
    QString title;
    ui::shell::Location place; ///< It has no cluster.
};
/// `order` is the ID of the order to find.
QList<SampleStory> sampleStories(const QString& order = {});

class Sample : public QObject {
    Q_OBJECT
public:
    static constexpr double kRate = demo::kSampleRate;

    Sample(models::workbench::Services& services, ui::shell::MainWindow& main, ui::shell::WindowState& state);

    /// In a cluster of its own, named "demo". If the sample is running already, it is shown.
    void start();
    /// For `samsa --demo`: in the local cluster that is running, else in one that exists, else in a new one.
    /// Somebody's own cluster gets the load without the stories, because they change the settings of its topics.
    void startInAnyCluster(double rate);
    [[nodiscard]] QList<QAction*> footActions(const QString& key) const;

signals:
    void started(const QString& cluster); ///< Its cluster serves, and has its past.
    void changed();                       ///< footActions() may have changed.

private:
    void startIn(const QString& cluster);
    void startCluster(const models::localcluster::StartOptions& options);
    void startLoad(const QString& cluster);
    void runLoad(const QString& cluster, bool withStories);
    void awaitPast(const QString& cluster);
    void arrive();
    void followCluster();
    void openStory(int index);
    void toggle();
    void refresh();
    [[nodiscard]] bool isSample(const QString& cluster) const;
    [[nodiscard]] bool isRunningIn(const QString& cluster) const;
    [[nodiscard]] QString shownCluster() const;

    models::workbench::Services& m_services;
    ui::shell::MainWindow& m_main;
    StoryProgress* m_progress;
    double m_rate = kRate;
    QString m_clusterId;                   ///< Of the cluster in which the load was started.
    bool m_hasStories = false;             ///< Whether the load was started with them.
    bool m_isNew = false;                  ///< Whether the cluster was created for this start.
    bool m_setsUpShop = false;             ///< Whether the cluster is known to have had no orders before this start.
    std::unique_ptr<QObject> m_awaitsPast; ///< It keeps the session disconnected while the load fills the cluster.
    QAction* m_stories;
    QList<QAction*> m_storyActions;
    ui::shell::Action* m_pause;
};

} // namespace app::desktop
