#include "ui/messages/field_tools.h"

#include "models/base/format.h"
#include "models/serdes/decode.h"
#include "models/serdes/value_text.h"
#include "ui/messages/value_pane.h"
#include "ui/widgets/dialog.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QKeyEvent>
#include <QMenu>
#include <QTreeWidget>
#include <QVBoxLayout>
#include <algorithm>

namespace ui::messages {

namespace serdes = models::serdes;

namespace {
constexpr int kShownMax = 300;
constexpr QSize kFieldPanel(860, 560);
} // namespace

FieldTools::FieldTools(QTreeWidget* tree, int beginRole, int endRole)
    : QObject(tree)
    , m_tree(tree)
    , m_beginRole(beginRole)
    , m_endRole(endRole) {
    tree->installEventFilter(this);
    tree->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(tree, &QWidget::customContextMenuRequested, this, &FieldTools::showMenu);
    connect(tree, &QTreeWidget::itemActivated, this, [this](const QTreeWidgetItem* item) {
        if (const auto part = partOf(item); item->childCount() == 0 &&
                                            item->childIndicatorPolicy() != QTreeWidgetItem::ShowIndicator &&
                                            !part.bytes.isEmpty())
            read(item->text(0), part);
    });
}

QString FieldTools::shown(const QByteArray& bytes) {
    if (const auto number = serdes::binaryNumber(bytes)) // as Java writes them into headers
        return QString::number(*number);
    const auto text = QByteArrayView(bytes).trimmed(); // of many megabytes perhaps: not copied
    const auto lines = std::count(text.begin(), text.end(), '\n') + 1;
    QString whole = serdes::preview(bytes, serdes::Format::Automatic, kShownMax);
    if (lines == 1 || serdes::detect(bytes.left(4096)) == serdes::Format::Hex)
        return whole;
    return serdes::preview(text.first(text.indexOf('\n')).toByteArray(), serdes::Format::Automatic, kShownMax) +
           QStringLiteral(" \u2026 ") +
           tr("%n line(s), %1", nullptr, static_cast<int>(lines)).arg(models::format::bytes(bytes.size()));
}

FieldTools::Part FieldTools::partOf(const QTreeWidgetItem* item) const {
    if (item == nullptr)
        return {};
    if (const QVariant whole = item->data(0, kWholeRole); whole.isValid())
        return {whole.toByteArray(), false};
    const QVariant begin = item->data(0, m_beginRole);
    return begin.isValid()
               ? Part{m_value.mid(begin.toLongLong(), item->data(0, m_endRole).toLongLong() - begin.toLongLong()), true}
               : Part();
}

QByteArray FieldTools::plain(const Part& part) {
    // A JSON string without its quotes and escapes.
    if (part.ofValue && part.bytes.startsWith('"') && part.bytes.size() > 1)
        if (const auto one = QJsonDocument::fromJson('[' + part.bytes + ']').array();
            one.size() == 1 && one.first().isString())
            return one.first().toString().toUtf8();
    return part.bytes;
}

void FieldTools::copy(const QTreeWidgetItem* item) {
    copy(partOf(item), item == nullptr ? QString() : item->text(1));
}

void FieldTools::copy(const Part& part, const QString& shown) {
    m_latest.run<QString>(
        this, part.bytes.size(),
        [part, shown] { return part.bytes.isEmpty() ? shown : serdes::safeText(plain(part), true); },
        [](const QString& text) { QGuiApplication::clipboard()->setText(text); });
}

void FieldTools::read(const QString& name, const Part& part) {
    m_latest.run<QByteArray>(
        this, part.bytes.size(), [part] { return plain(part); },
        [this, name](const QByteArray& bytes) { open(name, bytes); });
}

void FieldTools::open(const QString& name, const QByteArray& bytes) {
    auto* dialog = new widgets::Dialog(name, models::format::bytes(bytes.size()), m_tree);
    auto* pane = new ValuePane(dialog);
    pane->show(bytes, serdes::Format::Automatic);
    dialog->body()->addWidget(pane, 1);
    dialog->addChoice(tr("Copy"), theme::ButtonKind::Normal, [this, bytes] { copy(Part{bytes, false}, {}); });
    dialog->addChoice(tr("Close"), theme::ButtonKind::Normal, [dialog] { dialog->dismiss(); });
    dialog->setPanelSize(kFieldPanel);
    dialog->open();
}

void FieldTools::showMenu(const QPoint& at) {
    const auto* item = m_tree->itemAt(at) != nullptr ? m_tree->itemAt(at) : m_tree->currentItem();
    if (item == nullptr)
        return;
    // The tree may be filled anew while the menu is open.
    const QString name = item->text(0), text = item->text(1);
    const Part part = partOf(item);
    QMenu menu(m_tree);
    auto* all = menu.addAction(tr("Show in full"));
    auto* copyValue = menu.addAction(tr("Copy value"));
    auto* copyName = menu.addAction(tr("Copy name"));
    all->setEnabled(!part.bytes.isEmpty());
    const auto* chosen = menu.exec(m_tree->viewport()->mapToGlobal(at));
    if (chosen == all)
        read(name, part);
    else if (chosen == copyValue)
        copy(part, text);
    else if (chosen == copyName)
        QGuiApplication::clipboard()->setText(name);
}

bool FieldTools::eventFilter(QObject* watched, QEvent* event) {
    // The tree itself would copy what it shows.
    if (event->type() == QEvent::KeyPress && static_cast<QKeyEvent*>(event)->matches(QKeySequence::Copy)) {
        if (const auto* item = m_tree->currentItem())
            copy(item);
        return true;
    }
    return QObject::eventFilter(watched, event);
}

} // namespace ui::messages
