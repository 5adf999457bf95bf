#pragma once
// The card beside the saved topics. It sums up what is ticked, and has the options of a restore.

#include "models/backup/restore.h"
#include "ui/backups/saved_topic_table.h"
#include "ui/widgets/card.h"

class QCheckBox;
class QComboBox;
class QLineEdit;

namespace ui::backups {

class RestorePanel : public widgets::Card {
    Q_OBJECT
public:
    struct Actions {
        QAction* review;
        QAction* more;
        QAction* openAsCluster;
    };
    RestorePanel(const Actions& actions, QWidget* parent);

    /// `clusters` has their keys and names. If the chosen one is no longer among them, none is chosen.
    void setClusters(const QList<std::pair<QString, QString>>& clusters);
    [[nodiscard]] QString targetKey() const;
    /// Options that the user has not touched get the value that suits these topics.
    void setTicked(const QList<TickedTopic>& topics, const QString& problem);
    /// It stays until a topic is ticked. `leftOut` is empty if the restore was complete.
    void showRestored(const QString& text, const QString& leftOut, const QString& linkText,
                      const std::function<void()>& follow);

    /// A sentence that says why no restore can be planned from what was entered.
    [[nodiscard]] const QString& problem() const { return m_problem; }
    /// It has no address and no point.
    [[nodiscard]] models::backup::RestoreBackup change() const;

signals:
    void targetChanged();
    void edited();

private:
    struct Option {
        QCheckBox* box = nullptr;
        widgets::PlainLabel* note = nullptr;
    };
    Option addOption(const QString& text, QVBoxLayout* column);
    void updateOption(const Option& option, bool applies, bool suits, const QString& note);
    void updateSummary();

    QList<TickedTopic> m_topics;
    QString m_problem;
    widgets::PlainLabel *m_title, *m_summary, *m_effect;
    QComboBox* m_into;
    QLineEdit* m_until;
    Option m_schemas, m_acls, m_groups;
    QHash<const QCheckBox*, bool> m_choices; ///< What the user has chosen.
    QAction* m_link;
    std::function<void()> m_follow; ///< It is set while the panel shows a result.
};

} // namespace ui::backups
