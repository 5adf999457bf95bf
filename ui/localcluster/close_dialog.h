#pragma once
// Asks what shall go on when the window closes: local clusters that other programs use, the watching of clusters that
// have alert rules, or both.

#include "ui/widgets/dialog.h"

#include <optional>

class QCheckBox;

namespace ui::localcluster {

/// It asks only about the lists of clusters that are not empty.
struct CloseQuestion {
    QStringList used = {};     ///< The local clusters that would stop.
    QStringList programs = {}; ///< Who is connected to them, such as "kcat".
    QStringList watched = {};
    QStringList obstacles = {}; ///< Sentences that say which alerts would not be checked or posted.
};

/// What was not asked has no value.
struct CloseAnswer {
    std::optional<bool> keepsRunning = {};
    std::optional<bool> keepsWatching = {};
    bool isRemembered = false;
};

class CloseDialog : public widgets::Dialog {
    Q_OBJECT
public:
    CloseDialog(const CloseQuestion& question, QWidget* near);

signals:
    void chosen(const ui::localcluster::CloseAnswer& answer);

private:
    void askAboutRunning(const CloseQuestion& question);
    void askAboutWatching(const CloseQuestion& question);
    void askAboutBoth(const CloseQuestion& question);
    void choose(CloseAnswer answer);

    QCheckBox* m_always;
};

} // namespace ui::localcluster
