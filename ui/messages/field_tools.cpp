#include "ui/messages/field_tools.h"

#include "models/base/format.h"
#include "models/serdes/decode.h"
#include "models/serdes/value_text.h"
#include "ui/messages/field_tree.h"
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

FieldTools::FieldTools(QTreeWidget* tree, FieldTree* fields)
    : QObject(tree)
    , m_tree(tree)
    , m_fields(fields) {
    connect(fields, &FieldTree::copyRequested, this, qOverload<const QTreeWidgetItem*>(&FieldTools::copy));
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
    if (const QVariant whole = item->data(0, WholeRole); whole.isValid())
        return {whole.toByteArray(), false};
    const QVariant begin = item->data(0, BeginRole);
    return begin.isValid()
               ? Part{m_value.mid(begin.toLongLong(), item->data(0, EndRole).toLongLong() - begin.toLongLong()), true}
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
    // The bytes of a group may be Avro, and the tree's text of a decoded string has escapes.
    const bool isDecoded = item != nullptr && item->data(0, WholeRole).isValid() && item->text(1).contains(u'\\') &&
                           FieldTree::placeOf(item).value(0) != u"headers";
    if (const auto place = FieldTree::placeOf(item);
        !place.isEmpty() && (item->childCount() > 0 || item->data(0, GroupRole).toBool() || isDecoded)) {
        m_latest.drop();
        emit m_fields->decodedCopyRequested(place);
        return;
    }
    copy(partOf(item), item == nullptr ? QString() : item->text(1));
}

void FieldTools::copy(const Part& part, const QString& shown) {
    m_latest.run<QString>(
        this, part.bytes.size(),
        [part, shown] { return part.bytes.isEmpty() ? shown : serdes::safeText(plain(part), true); },
        [this](const QString& text) {
            QGuiApplication::clipboard()->setText(text);
            emit m_fields->copied();
        });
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
    // The tree may be filled again while the menu is open.
    const QString name = item->text(0);
    const Part part = partOf(item);
    const QStringList place = FieldTree::placeOf(item), path = FieldTree::pathOf(item);
    const QPersistentModelIndex index = m_tree->indexFromItem(item);
    auto* menu = new QMenu(m_tree);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    connect(m_tree->model(), &QAbstractItemModel::modelReset, menu, &QMenu::close);
    menu->addAction(tr("Find this value"), this, [this, place] { emit m_fields->findRequested(place); })
        ->setEnabled(FieldTree::canFind(item));
    menu->addAction(tr("Trace this value"), this, [this, place] { emit m_fields->followRequested(place); })
        ->setEnabled(FieldTree::canFind(item));
    menu->addAction(tr("Count by this field"), this, [this, place] { emit m_fields->countRequested(place); })
        ->setEnabled(FieldTree::canFind(item));
    if (m_fields->serves(&FieldTree::columnToggled))
        menu->addAction(m_fields->isColumn(path) ? tr("Remove column") : tr("Add column"), this,
                        [this, path] { emit m_fields->columnToggled(path); })
            ->setEnabled(!path.isEmpty());
    menu->addSeparator();
    menu->addAction(tr("Show in full"), this, [this, name, part] { read(name, part); })
        ->setEnabled(!part.bytes.isEmpty());
    menu->addAction(tr("Copy value"), this, [this, index] {
        if (index.isValid())
            copy(m_tree->itemFromIndex(index));
    });
    menu->addAction(tr("Copy name"), this, [name] { QGuiApplication::clipboard()->setText(name); });
    menu->addSeparator();
    if (m_fields->serves(&FieldTree::maskRequested))
        menu->addAction(tr("Mask this field…"), this, [this, place] { emit m_fields->maskRequested(place); })
            ->setEnabled(!place.isEmpty() && place != QStringList{QStringLiteral("headers")});
    menu->popup(m_tree->viewport()->mapToGlobal(at));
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
