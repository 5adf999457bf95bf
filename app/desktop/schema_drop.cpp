#include "app/desktop/schema_drop.h"

#include "ui/messages/messages_page.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/dialog.h"

#include <QDropEvent>
#include <QMimeData>
#include <QRegularExpression>
#include <QUrl>

namespace app::desktop {

SchemaDrop::SchemaDrop(ui::shell::MainWindow& window)
    : QObject(&window)
    , m_window(window) {
    window.setAcceptDrops(true);
    window.installEventFilter(this);
}

bool SchemaDrop::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::DragEnter && event->type() != QEvent::Drop)
        return QObject::eventFilter(watched, event);
    static const QRegularExpression kSchema(QStringLiteral(R"(\.(avsc|proto|desc|pb|protoset|json)$)"),
                                            QRegularExpression::CaseInsensitiveOption);
    auto* drop = static_cast<QDropEvent*>(event);
    const auto urls = drop->mimeData()->urls();
    const QString path = urls.size() == 1 ? urls.first().toLocalFile() : QString();
    if (!kSchema.match(path).hasMatch() || m_window.findChild<ui::widgets::Dialog*>() != nullptr)
        return false;
    drop->setDropAction(Qt::CopyAction); // never a move: the file has to stay where it is
    drop->accept();
    if (event->type() == QEvent::Drop)
        offer(path);
    return true;
}

void SchemaDrop::offer(const QString& path) {
    const auto here = m_window.place();
    if (!here.cluster.isEmpty() && here.kind != u"messages")
        m_window.go({here.cluster, QStringLiteral("messages"), {}, {}}); // The window keeps the topic.
    if (auto* page = qobject_cast<ui::messages::MessagesPage*>(m_window.page()))
        page->offerSchemaFile(path);
    else
        m_window.notify({tr("Open a cluster first, then drop the schema file."), ui::theme::Tone::Warn});
}

} // namespace app::desktop
