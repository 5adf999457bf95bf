#pragma once
// The dialogs of the page of mirrors. Each deletes itself when it is closed.

#include "models/mirrors/mirror_flow.h"
#include "ui/changes/change_flow.h"

namespace ui::mirrors {

/// The clusters that a dialog offers beside the page's own, by the names that commands use.
struct ClusterChoices {
    QStringList names = {};
    QString chosen = {};
};

void openFailOverForm(const models::mirrors::MirrorFlow& mirror, const QStringList& groups, const QString& group,
                      const ClusterChoices& sources, changes::ChangeFlow* flow, QWidget* parent);
void openGenerateDialog(const ClusterChoices& sources, models::changes::ChangeService* cluster,
                        shell::PageContext& context, QWidget* parent);

} // namespace ui::mirrors
