#include "ui/shell/about_dialog.h"

#include "ui/widgets/dialog.h"

#include <QCoreApplication>

namespace ui::shell {

namespace {
struct HelpText {
    Q_DECLARE_TR_FUNCTIONS(Help)
};
} // namespace

void showAbout(QWidget* window) {
    auto* dialog = new widgets::Dialog(
        HelpText::tr("About Samsa"),
        HelpText::tr("Samsa %1 is a workbench for Apache Kafka, and runs on Qt %2. It is free software under the GNU "
                     "General Public License, version 3 or later, and comes with no warranty.")
            .arg(QStringLiteral(SAMSA_VERSION), QLatin1String(qVersion())),
        window);
    dialog->addChoice(HelpText::tr("Close"), theme::ButtonKind::Primary, [dialog] { dialog->dismiss(); });
    dialog->open();
}

} // namespace ui::shell
