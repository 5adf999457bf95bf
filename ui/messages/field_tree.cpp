#include "ui/messages/field_tree.h"

#include "models/messages/field_path.h"
#include "models/serdes/value_text.h"
#include "ui/theme/theme.h"

#include <QKeyEvent>
#include <QTreeWidget>

namespace ui::messages {

namespace serdes = models::serdes;
using Kind = serdes::JsonNode::Kind;

namespace {

constexpr int kBranchesMax = 20; ///< a field with more of them is closed at first

/// What all items of one reading share.
struct Source {
    std::shared_ptr<const serdes::Reading> reading;
    bool ofKey = false;
    bool isJson = false; ///< its fields are text in the message itself
};
using SourcePointer = std::shared_ptr<const Source>;

/// A field, or some of its children: [first, last).
class FieldItem : public QTreeWidgetItem {
public:
    FieldItem(SourcePointer source, const serdes::JsonNode* node, QString name = {})
        : QTreeWidgetItem(UserType)
        , m_source(std::move(source))
        , m_node(node)
        , m_name(std::move(name))
        , m_last(static_cast<int>(node->children.size())) {
        if (m_last > 0)
            setChildIndicatorPolicy(ShowIndicator);
    }
    FieldItem(SourcePointer source, const serdes::JsonNode* node, int first, int last)
        : QTreeWidgetItem(UserType)
        , m_source(std::move(source))
        , m_node(node)
        , m_first(first)
        , m_last(last)
        , m_isPart(true) {
        setChildIndicatorPolicy(ShowIndicator);
    }
    [[nodiscard]] bool isPart() const { return m_isPart; }
    [[nodiscard]] bool isWhole() const { return m_node == &m_source->reading->root; }
    [[nodiscard]] int fieldCount() const { return m_last - m_first; }
    void fill() {
        if (std::exchange(m_filled, true) || m_last == m_first)
            return;
        addChildren(itemsOf(m_source, m_node, m_first, m_last));
    }
    static QList<QTreeWidgetItem*> itemsOf(const SourcePointer& source, const serdes::JsonNode* node, int first,
                                           int last) {
        QList<QTreeWidgetItem*> items;
        if (last - first > FieldTree::kGroupMax)
            for (int at = first; at < last; at += FieldTree::kGroupMax)
                items.append(new FieldItem(source, node, at, std::min(last, at + FieldTree::kGroupMax)));
        else
            for (int at = first; at < last; ++at)
                items.append(new FieldItem(source, &node->children[at]));
        return items;
    }
    [[nodiscard]] QVariant data(int column, int role) const override;

private:
    [[nodiscard]] QString name() const;
    [[nodiscard]] QString shown() const;
    [[nodiscard]] QVariant range(int role) const;

    SourcePointer m_source;
    const serdes::JsonNode* m_node;
    QString m_name; ///< another than the node's own
    int m_first = 0, m_last = 0;
    bool m_isPart = false;
    bool m_filled = false;
};

QString FieldItem::name() const {
    if (!m_isPart)
        return m_name.isEmpty() ? m_node->name : m_name;
    return QStringLiteral("%1 … %2").arg(m_node->children[m_first].name, m_node->children[m_last - 1].name);
}

QString shownOf(const serdes::JsonNode& node) {
    if (node.isGroup())
        return node.kind == Kind::Array
                   ? FieldTree::tr("%Ln item(s)", nullptr, static_cast<int>(node.children.size()))
                   : FieldTree::tr("%Ln field(s)", nullptr, static_cast<int>(node.children.size()));
    QString shown = models::messages::leafText(node);
    if (shown.size() > serdes::kLineMax) // it is measured with every stroke; JSON has the whole
        shown = shown.left(serdes::kLineMax) + QChar(0x2026);
    return node.isDefault ? FieldTree::tr("%1 (default)").arg(shown) : shown;
}

QString FieldItem::shown() const {
    if (!m_isPart && m_node->isGroup() && m_node->isUnwrapped)
        return FieldTree::tr("%1, unwrapped").arg(shownOf(*m_node));
    return m_isPart ? FieldTree::tr("%Ln field(s)", nullptr, fieldCount()) : shownOf(*m_node);
}

/// Where its bytes are.
QVariant FieldItem::range(int role) const {
    if (m_node->isDefault)
        return {};
    const bool begin = role == BeginRole || role == KeyBeginRole;
    if (!m_isPart)
        return qlonglong(begin ? m_node->begin : m_node->end);
    return qlonglong(begin ? m_node->children[m_first].begin : m_node->children[m_last - 1].end);
}

QColor inkOf(const serdes::JsonNode& node, const theme::Theme& theme) {
    return node.isDefault || node.kind == Kind::Null ? theme.ink3
           : node.isGroup()                          ? theme.ink2
           : node.kind == Kind::String               ? theme.good
           : node.kind == Kind::Number               ? theme.warn
                                                     : theme.info;
}

QVariant wholeOf(const serdes::JsonNode& node) {
    return (node.text.startsWith(u'"') && node.text.size() > 1 ? node.text.sliced(1).chopped(1) : node.text).toUtf8();
}

QVariant FieldItem::data(int column, int role) const {
    switch (role) {
    case Qt::DisplayRole:
        return column == 0 ? name() : shown();
    case Qt::ForegroundRole: {
        const theme::Theme& theme = theme::of(treeWidget());
        return QBrush(column == 0 ? (m_isPart ? theme.ink2 : theme.info)
                      : m_isPart  ? theme.ink3
                                  : inkOf(*m_node, theme));
    }
    case Qt::ToolTipRole:
        if (column == 1 && m_node->isUnwrapped)
            return FieldTree::tr("The message holds this JSON inside a string, or as bytes.");
        return column == 1 && !m_isPart && !m_node->type.isEmpty() ? serdes::safeText(m_node->type).toHtmlEscaped()
                                                                   : QVariant();
    case GroupRole:
        return m_isPart || m_node->isGroup();
    case BeginRole:
    case EndRole:
        return column == 0 && !m_source->ofKey ? range(role) : QVariant();
    case KeyBeginRole:
    case KeyEndRole:
        return column == 0 && m_source->ofKey ? range(role) : QVariant();
    case WholeRole: // of the value's JSON FieldTools has the bytes
        return column == 0 && !m_node->isGroup() && (!m_source->isJson || m_source->ofKey || m_node->isUnwrapped)
                   ? wholeOf(*m_node)
                   : QVariant();
    default:
        return QTreeWidgetItem::data(column, role);
    }
}

int countUpTo(const serdes::JsonNode& node, int most) {
    int count = static_cast<int>(std::min<qsizetype>(node.children.size(), most));
    for (qsizetype i = 0; i < node.children.size() && count < most; ++i)
        count += countUpTo(node.children[i], most - count);
    return count;
}

} // namespace

FieldTree::FieldTree(QTreeWidget* tree)
    : QObject(tree)
    , m_tree(tree) {
    connect(tree, &QTreeWidget::itemExpanded, this, [](QTreeWidgetItem* item) {
        if (auto* field = dynamic_cast<FieldItem*>(item))
            field->fill();
    });
    tree->installEventFilter(this);
}

QStringList FieldTree::placeOf(const QTreeWidgetItem* item) {
    QStringList path;
    for (; item != nullptr && item->parent() != nullptr; item = item->parent()) {
        const auto* field = dynamic_cast<const FieldItem*>(item);
        if (field != nullptr ? !field->isPart() && !field->isWhole()
                             : item->parent()->data(0, PartRole) == QStringLiteral("headers"))
            path.prepend(item->text(0));
    }
    const QString part = item != nullptr ? item->data(0, PartRole).toString() : QString();
    return part.isEmpty() ? QStringList() : QStringList{part} + path;
}

QStringList FieldTree::pathOf(const QTreeWidgetItem* item) {
    const QStringList place = placeOf(item);
    return place.size() > 1 && !item->data(0, GroupRole).toBool() ? place : QStringList();
}

bool FieldTree::canFind(const QTreeWidgetItem* item) {
    const QStringList place = placeOf(item);
    if (place.isEmpty() || item->data(0, GroupRole).toBool())
        return false;
    if (item->parent() == nullptr)
        return place.first() == u"key" && item->data(0, WholeRole).isValid();
    return place.size() > 1 || item->data(0, BeginRole).isValid();
}

void FieldTree::setMasking(const std::shared_ptr<const models::client::MaskNote>& note, const MaskedFields& masked) {
    m_note = note;
    m_masked = masked;
}

std::optional<QString> FieldTree::maskedText(const QTreeWidgetItem* item) const {
    if (!m_note || item->data(0, GroupRole).toBool() || item->childCount() > 0)
        return std::nullopt;
    const QStringList place = placeOf(item);
    const auto covers = [&place](const QString& field) { return models::masking::covers(field, place); };
    return !place.isEmpty() && std::ranges::any_of(m_note->fields, covers)
               ? std::optional(m_masked.shown(place, item->text(1)))
               : std::nullopt;
}

void FieldTree::add(QTreeWidgetItem* group, const std::shared_ptr<const serdes::Reading>& reading,
                    const QByteArray& bytes, bool ofKey) {
    if (ofKey) {
        group->setData(0, KeyBeginRole, 0);
        group->setData(0, KeyEndRole, qlonglong(bytes.size()));
    }
    const auto source = std::make_shared<const Source>(Source{reading, ofKey, reading->format == serdes::Format::Json});
    const auto& root = reading->root;
    if (reading->hasTree && (root.isGroup() || !ofKey)) {
        if (root.isGroup())
            group->addChildren(FieldItem::itemsOf(source, &root, 0, static_cast<int>(root.children.size())));
        else
            group->addChild(
                new FieldItem(source, &root,
                              root.type.isEmpty() ? serdes::formatName(reading->format) : serdes::safeText(root.type)));
        if (reading->isCut)
            new QTreeWidgetItem(group, {FieldTree::tr("…"), FieldTree::tr("more fields: see JSON")});
        const bool whole = countUpTo(root, kOpenMax) < kOpenMax;
        int left = kOpenMax;
        const std::function<void(QTreeWidgetItem*, int)> fill = [&](QTreeWidgetItem* parent, int depth) {
            for (int i = 0; i < parent->childCount() && left > 0; ++i) {
                auto* field = dynamic_cast<FieldItem*>(parent->child(i));
                if (field == nullptr || field->fieldCount() == 0 || field->isPart())
                    continue;
                // Connect's schema would push the payload out of sight.
                const bool isSchema = reading->format == serdes::Format::Connect && field->text(0) == u"schema";
                const bool opens = (depth == 0 || (depth == 1 && i == 0 && field->text(0) == u"0")) &&
                                   field->fieldCount() <= kBranchesMax && !isSchema;
                if (!whole && !opens)
                    continue;
                field->fill();
                left -= field->childCount();
                field->setExpanded(opens && !ofKey);
                if (whole)
                    fill(field, depth + 1);
            }
        };
        fill(group, 0);
    } else if (reading->hasTree) {
        group->setText(1, shownOf(root));
        if (!root.type.isEmpty())
            group->setToolTip(1, serdes::safeText(root.type).toHtmlEscaped());
        group->setData(0, WholeRole, wholeOf(root));
    } else if (reading->isCut) {
        new QTreeWidgetItem(group, {FieldTree::tr("…"), FieldTree::tr("too many fields for a tree: see JSON")});
    } else if (!ofKey) {
        auto* item = new QTreeWidgetItem(group);
        item->setText(0, reading->format == serdes::Format::Hex ? FieldTree::tr("bytes") : FieldTree::tr("text"));
        item->setText(1, serdes::preview(bytes));
        item->setData(0, BeginRole, 0);
        item->setData(0, EndRole, qlonglong(bytes.size()));
    }
}

void FieldTree::openAll(QTreeWidgetItem* item) {
    QList<QTreeWidgetItem*> open{item}; // level by level: what is cut is the deepest
    for (int left = kGroupMax; !open.isEmpty() && left > 0;) {
        auto* next = open.takeFirst();
        if (auto* field = dynamic_cast<FieldItem*>(next))
            field->fill();
        if (next->childCount() == 0)
            continue;
        next->setExpanded(true);
        left -= next->childCount();
        for (int i = 0; i < next->childCount(); ++i)
            open.append(next->child(i));
    }
}

QTreeWidgetItem* FieldTree::fieldAt(QTreeWidgetItem* group, qsizetype byte) {
    QTreeWidgetItem* found = nullptr;
    for (auto* parent = group; parent != nullptr;) {
        if (auto* field = dynamic_cast<FieldItem*>(parent))
            field->fill();
        QTreeWidgetItem* next = nullptr;
        for (int i = 0; next == nullptr && i < parent->childCount(); ++i)
            if (const QVariant end = parent->child(i)->data(0, EndRole); end.isValid() && end.toLongLong() > byte)
                next = parent->child(i);
        if (next == nullptr)
            return found;
        found = next;
        const auto* field = dynamic_cast<FieldItem*>(next);
        const bool within = next->data(0, BeginRole).toLongLong() < byte || (field != nullptr && field->isPart());
        parent = within ? next : nullptr; // its name, or its very begin
    }
    return found;
}

void FieldTree::reveal(QTreeWidgetItem* field) {
    QList<QTreeWidgetItem*> above;
    for (auto* parent = field->parent(); parent != nullptr; parent = parent->parent())
        above.prepend(parent);
    for (auto* parent : std::as_const(above))
        parent->setExpanded(true);
    m_tree->setCurrentItem(field);
    m_tree->scrollToItem(field, QAbstractItemView::PositionAtCenter);
}

bool FieldTree::eventFilter(QObject* watched, QEvent* event) {
    // The tree's own way opens item after item, whose fields are not there yet.
    if (event->type() == QEvent::KeyPress && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Asterisk &&
        m_tree->currentItem() != nullptr) {
        openAll(m_tree->currentItem());
        return true;
    }
    return QObject::eventFilter(watched, event);
}

} // namespace ui::messages
