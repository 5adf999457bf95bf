#include "ui/shell/help_dialogs.h"

#include "ui/widgets/dialog.h"
#include "ui/widgets/label.h"

#include <QCoreApplication>
#include <QVBoxLayout>

namespace ui::shell {

using namespace Qt::StringLiterals;

namespace {
struct HelpText {
    Q_DECLARE_TR_FUNCTIONS(Help)
};
} // namespace

void showHelp(const ActionRegistry& actions, QWidget* window) {
    auto* dialog = new widgets::Dialog(
        HelpText::tr("Help"),
        HelpText::tr("Find anything takes a topic, a group, a command, an ID or a Kafka term such as “compact”."),
        window);
    for (const auto& [job, way] :
         {std::pair(HelpText::tr("Find a message"),
                    HelpText::tr("Open its topic and search. To search all topics, type its ID into Find anything.")),
          std::pair(HelpText::tr("See why a consumer is behind"), HelpText::tr("Open Consumers, and then its group.")),
          std::pair(HelpText::tr("Let an application read or write"),
                    HelpText::tr("Open the topic and choose Give access.")),
          std::pair(HelpText::tr("Set retention or compaction"), HelpText::tr("Open the topic, and then Settings.")),
          std::pair(HelpText::tr("Send a failed message again"),
                    HelpText::tr("Open the topic, and then Dead letters.")),
          std::pair(HelpText::tr("Undo a change"), HelpText::tr("Open History and select the change."))}) {
        auto* text = new widgets::PlainLabel(way, dialog, theme::Face::Text, theme::Ink::Secondary);
        text->setWordWrap(true);
        auto* pair = new QVBoxLayout;
        pair->setSpacing(2);
        pair->addWidget(new widgets::PlainLabel(job, dialog, theme::Face::Medium));
        pair->addWidget(text);
        dialog->body()->addLayout(pair);
    }
    for (QAction* action : {actions.find(u"help.keys"_s), actions.find(u"go.palette"_s)})
        dialog->addChoice(action->text(), theme::ButtonKind::Normal, [dialog, action] {
            dialog->dismiss();
            action->trigger();
        });
    dialog->addChoice(HelpText::tr("Close"), theme::ButtonKind::Primary, [dialog] { dialog->dismiss(); });
    dialog->open();
}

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
