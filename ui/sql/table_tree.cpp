#include "ui/sql/table_tree.h"

#include "models/base/names.h"
#include "models/base/task.h"
#include "models/masking/cluster_masks.h"
#include "models/serdes/decode.h"
#include "ui/messages/masked_fields.h"
#include "ui/shell/error_text.h"
#include "ui/sql/sql_words.h"
#include "ui/theme/icons.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QKeyEvent>
#include <QPainter>
#include <QTreeWidget>

namespace ui::sql {

using namespace Qt::StringLiterals;
using models::sql::ColumnType;
using models::sql::Field;

namespace {

enum TreeItemType { TableItem = QTreeWidgetItem::UserType, FieldItem, CaptionItem, FailureItem };
enum TreeRole { SqlRole = Qt::UserRole, TypeRole, NamedRole };
constexpr int kTreeInset = 8, kTreeIndent = 12, kTreeIcon = 12, kTreeWidthLeast = 160;
constexpr qsizetype kSampledAtOnce = 3, kSampledForFilterMax = 50;

QString typeWord(ColumnType type) {
    switch (type) {
    case ColumnType::Text:
        return TableTree::tr("text");
    case ColumnType::Integer:
    case ColumnType::Unsigned:
        return TableTree::tr("integer");
    case ColumnType::Real:
        return TableTree::tr("number");
    case ColumnType::Decimal:
        return TableTree::tr("decimal");
    case ColumnType::Boolean:
        return TableTree::tr("boolean");
    case ColumnType::Time:
    case ColumnType::Timestamp:
        return TableTree::tr("time");
    case ColumnType::Date:
        return TableTree::tr("date");
    case ColumnType::Duration:
        return TableTree::tr("duration");
    case ColumnType::Object:
        return TableTree::tr("object");
    case ColumnType::List:
        return TableTree::tr("list");
    case ColumnType::Mixed:
        return TableTree::tr("mixed");
    case ColumnType::Unknown:
        break;
    }
    return {};
}

QTreeWidgetItem* addRemark(QTreeWidgetItem* parent, const QString& text) {
    auto* item = new QTreeWidgetItem(parent, {text}, CaptionItem);
    item->setToolTip(0, Qt::convertFromPlainText(text));
    item->setFlags(Qt::ItemIsEnabled);
    return item;
}

/// `path` is that of the parent.
void addField(QTreeWidgetItem* parent, const Field& field, const messages::MaskedFields& masked, QStringList path) {
    path.append(field.name);
    const QString type = masked.covers(path) ? TableTree::tr("masked") : typeWord(field.type);
    const QString name = models::serdes::safeText(field.name);
    auto* item = new QTreeWidgetItem(parent, {name}, FieldItem);
    item->setData(0, SqlRole, field.sql);
    item->setData(0, TypeRole, type);
    item->setData(0, Qt::AccessibleDescriptionRole, type);
    const QString tip = field.sql.isEmpty()
                            ? name
                            : TableTree::tr("Double-click to insert %1").arg(models::serdes::safeText(field.sql));
    item->setToolTip(0, Qt::convertFromPlainText(tip));
    const bool hasElements = field.type == ColumnType::List && field.children.size() == 1;
    if (hasElements)
        path.append(u"0"_s);
    for (const auto& child : hasElements ? field.children.first().children : field.children)
        addField(item, child, masked, path);
}

/// Shows the item if it matches, or something above or below it does. Returns whether it or something below does.
bool showMatches(QTreeWidgetItem* item, const QString& words, bool parentMatches) {
    const bool isName = item->type() == TableItem || item->type() == FieldItem;
    const bool matches = words.isEmpty() || (isName && item->text(0).contains(words, Qt::CaseInsensitive));
    bool childMatches = false;
    for (int i = 0; i < item->childCount(); ++i)
        childMatches = showMatches(item->child(i), words, matches || parentMatches) || childMatches;
    if (const bool hides = !matches && !parentMatches && !childMatches; item->isHidden() != hides)
        item->setHidden(hides);
    if (childMatches && !matches)
        item->setExpanded(true);
    return matches || childMatches;
}

class TableTreeView : public QTreeWidget {
public:
    using QTreeWidget::QTreeWidget;

protected:
    void keyPressEvent(QKeyEvent* event) override {
        const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
        if (!isEnter || currentItem() == nullptr)
            return QTreeWidget::keyPressEvent(event);
        emit itemDoubleClicked(currentItem(), 0); // Some desktops activate with one click, which here only opens.
    }
    void drawRow(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const theme::Theme& theme = theme::of(this);
        const QTreeWidgetItem* item = itemFromIndex(index);
        const QRect row(0, option.rect.top(), viewport()->width(), option.rect.height());
        QRect box = row.adjusted(kTreeInset, 0, -kTreeInset, 0);
        painter->save();
        if (item->isSelected())
            painter->fillRect(row, theme.select);
        for (const auto* above = item->parent(); above != nullptr && above->parent() != nullptr;
             above = above->parent())
            box.setLeft(box.left() + kTreeIndent);
        if (item->type() == TableItem || item->childCount() > 0)
            theme::drawIcon(painter, {box.left(), row.center().y() - kTreeIcon / 2 + 1, kTreeIcon, kTreeIcon},
                            item->isExpanded() ? u"chevron-down"_s : u"chevron-right"_s, theme.ink3);
        if (item->type() != CaptionItem || item->parent() != nullptr)
            box.setLeft(box.left() + kTreeIcon + kTreeInset / 2);
        const auto put = [&](theme::Face face, const QColor& ink, const QString& text, Qt::Alignment side) {
            const auto cut = item->type() == TableItem ? Qt::ElideMiddle : Qt::ElideRight;
            const QString shown = theme::elided(theme.font(face), text, cut, std::max(0, box.width()));
            painter->setPen(ink);
            theme::drawLine(painter, theme.font(face), box, side | Qt::AlignVCenter, shown);
            box.setRight(box.right() - theme::textWidth(theme.font(face), shown) - kTreeInset);
        };
        if (item->type() == FieldItem) {
            put(theme::Face::Small, theme.ink2, item->data(0, TypeRole).toString(), Qt::AlignRight);
            put(theme::Face::Mono, theme.ink, item->text(0), Qt::AlignLeft);
        } else if (item->type() == TableItem) {
            put(item->data(0, NamedRole).toBool() ? theme::Face::Strong : theme::Face::Text, theme.ink, item->text(0),
                Qt::AlignLeft);
        } else {
            put(theme::Face::Small, item->type() == FailureItem ? theme.bad : theme.ink2, item->text(0), Qt::AlignLeft);
        }
        if (hasFocus() && item == currentItem())
            theme::drawFocusRing(painter, row, theme, 4);
        painter->restore();
    }
};

} // namespace

TableTree::TableTree(MakeQuery makeQuery, const models::masking::ClusterMasks* masks, QWidget* parent)
    : Card(parent)
    , m_makeQuery(std::move(makeQuery))
    , m_masks(masks) {
    auto* filter = new widgets::SearchField(tr("Topic or field"), this, {});
    m_filter = filter;
    m_tree = new TableTreeView(this);
    m_tree->setAccessibleName(tr("Topics and their fields"));
    m_tree->setLayoutDirection(Qt::LeftToRight);
    m_tree->setHeaderHidden(true);
    m_tree->setFrameShape(QFrame::NoFrame);
    m_tree->setIndentation(0);
    m_tree->setUniformRowHeights(true);
    m_tree->setExpandsOnDoubleClick(false);
    m_tree->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_hint = new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary);
    m_hint->setWordWrap(true);
    m_hint->setContentsMargins(kTreeInset, 0, kTreeInset, 0);
    m_filterNote = new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary);
    m_filterNote->setWordWrap(true);
    m_filterNote->setContentsMargins(kTreeInset, 0, kTreeInset, 0);
    auto* filterLine = new QHBoxLayout;
    filterLine->setContentsMargins(kTreeInset, kTreeInset / 2, kTreeInset, kTreeInset / 2);
    filterLine->addWidget(filter);
    setMinimumWidth(theme::scaled(this, kTreeWidthLeast));
    body()->setSpacing(kTreeInset / 2);
    body()->addLayout(filterLine);
    body()->addWidget(m_filterNote);
    fill(m_tree);
    body()->addWidget(m_hint);

    connect(filter, &widgets::SearchField::searched, this, &TableTree::applyFilter);
    connect(filter, &widgets::SearchField::leftDown, m_tree, qOverload<>(&QWidget::setFocus));
    connect(m_tree, &QTreeWidget::itemClicked, this,
            [](QTreeWidgetItem* item) { item->setExpanded(!item->isExpanded()); });
    connect(m_tree, &QTreeWidget::itemDoubleClicked, this, &TableTree::choose);
    connect(m_tree, &QTreeWidget::currentItemChanged, this, &TableTree::explain);
    connect(m_tree, &QTreeWidget::itemExpanded, this, [this](const QTreeWidgetItem* item) {
        // Opening a table again takes a new sample. The filter opens only those that have one.
        if (item->type() == TableItem && (m_filter->text().isEmpty() || !m_samples.contains(item->text(0))))
            load(item->text(0));
    });
    rebuild();
}

void TableTree::setTopics(const QStringList& topics, const QString& whyNone) {
    if (topics == m_topics && (whyNone == m_whyNone || !topics.isEmpty()))
        return;
    m_topics = topics;
    m_whyNone = whyNone;
    rebuild();
}

/// Tables that remain keep their items, and with them what is open and selected.
void TableTree::rebuild() {
    auto* root = m_tree->invisibleRootItem();
    QStringList tables = m_topics;
    for (const auto& name : models::sql::clusterTableNames())
        tables.append(m_topics.contains(name, Qt::CaseInsensitive) ? QString(u"kafka_"_s + name) : name);
    tables.removeDuplicates();
    const QSet<QString> wanted(tables.cbegin(), tables.cend());
    int place = 0;
    for (int i = root->childCount() - 1; i >= 0; --i)
        if (const QString table = root->child(i)->text(0); root->child(i)->type() != TableItem) {
            delete root->child(i);
        } else if (!wanted.contains(table)) {
            m_samples.remove(table);
            m_loading.remove(table);
            delete m_items.take(table);
        }
    for (const auto& table : std::as_const(tables)) {
        if (!m_items.contains(table)) {
            auto* item = *m_items.insert(table, new QTreeWidgetItem({table}, TableItem));
            item->setData(0, SqlRole, nameInQuery(table));
            item->setSizeHint(0, {0, theme::of(this).rowHeight() - 2});
            item->setToolTip(0, Qt::convertFromPlainText(table));
            item->setChildIndicatorPolicy(QTreeWidgetItem::ShowIndicator);
            root->insertChild(place, item);
        }
        ++place;
    }
    const auto insertRemark = [this, root](qsizetype at, const QString& text) {
        auto* item = addRemark(nullptr, text);
        item->setSizeHint(0, {0, theme::of(this).rowHeight() - 2});
        root->insertChild(static_cast<int>(at), item);
    };
    insertRemark(m_topics.size(), tr("About the cluster"));
    if (m_topics.isEmpty())
        insertRemark(0, m_whyNone);
    applyFilter();
}

void TableTree::setNamed(const QStringList& topics) {
    const QStringList before = std::exchange(m_named, topics);
    for (const auto& topic : before + topics)
        if (auto* item = m_items.value(topic)) {
            item->setData(0, NamedRole, topics.contains(topic));
            if (!before.contains(topic))
                item->setExpanded(true);
        }
}

void TableTree::forget() {
    const QStringList known = m_samples.keys() + m_loading.keys();
    m_samples.clear();
    m_loading.clear();
    for (const auto& table : known)
        if (m_items[table]->isExpanded() || m_named.contains(table))
            load(table);
        else
            qDeleteAll(m_items[table]->takeChildren());
    applyFilter();
}

QStringList TableTree::namedColumns() const {
    QStringList names;
    for (const auto& topic : m_named)
        for (const auto& field : m_samples.value(topic).value_or(QList<Field>()))
            names.append(field.name);
    names.removeDuplicates();
    return names;
}

void TableTree::load(const QString& table) {
    if (m_loading.contains(table))
        return;
    const auto query = m_makeQuery(table);
    if (!query) {
        m_samples.insert(table, std::unexpected(query.error()));
        return showSample(table);
    }
    const quint64 request = *m_loading.insert(table, ++m_requests);
    if (!m_samples.contains(table) || !m_samples[table]) {
        m_samples.remove(table);
        qDeleteAll(m_items[table]->takeChildren());
        addRemark(m_items[table], tr("Reading a sample…"));
        explain();
    }
    models::task::run(
        this, // The query is moved out so that it closes its connections on the worker.
        [table, query = *query]() mutable { return std::exchange(query, nullptr)->fieldsOf(table); },
        [this, table, request](const models::Result<QList<Field>>& fields) {
            if (m_loading.value(table) != request)
                return;
            m_loading.remove(table);
            m_samples.insert(table, fields);
            showSample(table);
            sampleForFilter();
        },
        models::task::Lane::Blocking);
}

void TableTree::showSample(const QString& table) {
    static const QStringList common{u"timestamp"_s, u"partition"_s, u"offset"_s, u"key"_s, u"value"_s, u"headers"_s};
    auto* item = m_items[table];
    const auto& sample = m_samples[table];
    qDeleteAll(item->takeChildren());
    if (!sample) {
        auto* failure = new QTreeWidgetItem(item, {tr("Could not be read. Try again")}, FailureItem);
        failure->setToolTip(0, Qt::convertFromPlainText(shell::whatFailed(sample.error())));
        return explain();
    }
    const bool isTopic = m_topics.contains(table);
    const messages::MaskedFields masked{isTopic && m_masks != nullptr ? m_masks->current().rulesFor(table)
                                                                      : QList<models::masking::Rule>()};
    for (const auto& field : *sample)
        if (!isTopic || !common.contains(field.name))
            addField(item, field, masked, {u"value"_s});
    if (isTopic && item->childCount() == 0)
        addRemark(item, tr("No fields in the sample"));
    if (isTopic)
        addRemark(item, tr("In every topic"));
    for (const auto& name : isTopic ? common : QStringList())
        if (const auto field = std::ranges::find(*sample, name, &Field::name); field != sample->end())
            addField(item, *field, masked, {});
    showMatches(item, m_filter->text().trimmed(), false);
    explain();
}

void TableTree::applyFilter() {
    for (int i = 0; i < m_tree->topLevelItemCount(); ++i)
        showMatches(m_tree->topLevelItem(i), m_filter->text().trimmed(), false);
    sampleForFilter();
}

/// Words that name no table are taken for a field. Only a few samples are read at a time, and not of all topics of a
/// large cluster, because typing must not load it.
void TableTree::sampleForFilter() {
    const QString words = m_filter->text().trimmed();
    const bool seeksField = !words.isEmpty() && m_items.keys().filter(words, Qt::CaseInsensitive).isEmpty();
    for (const auto& topic : seeksField ? m_topics : QStringList())
        if (m_loading.size() < kSampledAtOnce && m_samples.size() + m_loading.size() < kSampledForFilterMax &&
            !m_samples.contains(topic) && !models::isInternalTopic(topic))
            load(topic);
    explain();
}

QString TableTree::filterNote() const {
    if (m_filter->text().trimmed().isEmpty())
        return {};
    if (!m_loading.isEmpty())
        return tr("Looking for fields…");
    QStringList topics = m_topics;
    topics.removeIf([](const QString& topic) { return models::isInternalTopic(topic); });
    const auto sampled = std::ranges::count_if(topics, [this](const QString& topic) {
        const auto sample = m_samples.constFind(topic);
        return sample != m_samples.cend() && sample->has_value();
    });
    QStringList sentences;
    if (std::ranges::all_of(m_items, &QTreeWidgetItem::isHidden))
        sentences.append(tr("No topic or field matches."));
    if (sampled < topics.size())
        sentences.append(tr("The fields of %1 of %2 topics were searched. Open a topic to add its fields.")
                             .arg(sampled)
                             .arg(topics.size()));
    return sentences.join(u' ');
}

void TableTree::choose(QTreeWidgetItem* item) {
    if (item->type() == FailureItem) // Loading deletes the item, which the view still handles.
        QMetaObject::invokeMethod(
            this, [this, table = item->parent()->text(0)] { m_items.contains(table) ? load(table) : void(); },
            Qt::QueuedConnection);
    else if (const QString sql = item->data(0, SqlRole).toString(); !sql.isEmpty())
        emit chosen(sql, item->type() == TableItem);
}

void TableTree::explain() {
    const auto* current = m_tree->currentItem();
    const auto* table = current;
    while (table != nullptr && table->parent() != nullptr)
        table = table->parent();
    const auto sample = m_samples.constFind(table != nullptr ? table->text(0) : m_named.value(0));
    const bool hasFailed = sample != m_samples.cend() && !*sample;
    const bool isInList = current != nullptr && current->type() == FieldItem && current->data(0, SqlRole) == QString();
    m_hint->setInk(hasFailed ? theme::Ink::Bad : theme::Ink::Secondary);
    m_hint->setText(hasFailed  ? shell::whatFailed(sample->error())
                    : isInList ? tr("This field is inside a list. Read the list with json_each().")
                               : QString());
    m_hint->setVisible(hasFailed || isInList);
    m_filterNote->setText(filterNote());
    m_filterNote->setVisible(!m_filterNote->text().isEmpty());
}

} // namespace ui::sql
