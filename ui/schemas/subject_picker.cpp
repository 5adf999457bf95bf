#include "ui/schemas/subject_picker.h"

#include "models/serdes/decode.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QAbstractListModel>
#include <QClipboard>
#include <QGuiApplication>
#include <QListView>
#include <QMenu>
#include <QPainter>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QStyledItemDelegate>

namespace ui::schemas {

using models::registry::ListedSubject;
using namespace Qt::StringLiterals;

/// A row without a name is the heading of its group.
class SubjectPicker::Model : public QAbstractListModel {
public:
    using QAbstractListModel::QAbstractListModel;

    /// Returns true if rows came, went or moved.
    bool setSubjects(const QList<ListedSubject>& subjects) {
        QList<ListedSubject> fresh;
        for (const auto& subject : subjects) {
            if (fresh.isEmpty() || fresh.last().use != subject.use)
                fresh.append({.name = {}, .type = {}, .use = subject.use});
            fresh.append(subject);
        }
        if (std::ranges::equal(fresh, rows, {}, &ListedSubject::name, &ListedSubject::name)) {
            if (std::exchange(rows, fresh) != fresh)
                emit dataChanged(index(0), index(rowCount({}) - 1));
            return false;
        }
        beginResetModel();
        rows = fresh;
        endResetModel();
        return true;
    }

    [[nodiscard]] int rowCount(const QModelIndex& parent) const override {
        return parent.isValid() ? 0 : static_cast<int>(rows.size());
    }
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex& index) const override {
        const bool isSubject = index.isValid() && !rows.at(index.row()).name.isEmpty();
        return isSubject ? Qt::ItemIsEnabled | Qt::ItemIsSelectable : Qt::NoItemFlags;
    }
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override {
        if (!index.isValid())
            return {};
        const ListedSubject& row = rows.at(index.row());
        const QString name = models::serdes::safeText(row.name);
        if (role == Qt::DisplayRole)
            return name.isEmpty() ? headingOf(row.use) : name;
        if (role == Qt::ToolTipRole && !name.isEmpty())
            return u"<span>%1</span>"_s.arg(name.toHtmlEscaped());
        return role == Qt::AccessibleDescriptionRole ? asideOf(row) : QVariant();
    }

    static QString asideOf(const ListedSubject& row) {
        if (!row.match.isEmpty() || row.type.isEmpty())
            return models::serdes::safeText(row.match);
        return SubjectPicker::tr("%1  v%2").arg(models::registry::typeText(row.type)).arg(row.version);
    }

    QList<ListedSubject> rows;

private:
    static QString headingOf(ListedSubject::Use use) {
        switch (use) {
        case ListedSubject::Use::Topics:
            return SubjectPicker::tr("Used by topics");
        case ListedSubject::Use::Schemas:
            return SubjectPicker::tr("Used by other schemas");
        case ListedSubject::Use::NotFound:
            return SubjectPicker::tr("No use found");
        case ListedSubject::Use::NotKnown:
            return SubjectPicker::tr("Use unknown until Kafka answers");
        case ListedSubject::Use::Deleted:
            break;
        }
        return SubjectPicker::tr("Deleted");
    }
};

class SubjectPicker::Delegate : public QStyledItemDelegate {
public:
    explicit Delegate(Model* model)
        : QStyledItemDelegate(model)
        , m_model(model) {}

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex&) const override {
        return {0, theme::of(option.widget).rowHeight()};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const theme::Theme& look = theme::of(option.widget);
        const ListedSubject& row = m_model->rows.at(index.row());
        const QRect box = option.rect.adjusted(12, 0, -12, 0);
        const QFont small = look.font(theme::Face::Small), font = look.font(theme::Face::Text);
        const QString text = index.data().toString();
        painter->save();
        painter->setLayoutDirection(option.direction);
        painter->setPen(look.ink2);
        if (row.name.isEmpty()) {
            theme::drawLine(painter, look.font(theme::Face::SmallMedium), box.adjusted(0, 6, 0, 0),
                            Qt::AlignLeading | Qt::AlignVCenter, text);
            painter->restore();
            return;
        }
        if (option.state.testFlag(QStyle::State_Selected))
            painter->fillRect(option.rect, look.select);
        else if (option.state.testFlag(QStyle::State_MouseOver))
            painter->fillRect(option.rect, theme::mix(look.ink, look.panel, 0.035));
        // A long name takes the room of the type, but not of what the search has found.
        QString aside = theme::elided(small, Model::asideOf(row), Qt::ElideRight, box.width() / 2);
        if (row.match.isEmpty() &&
            theme::textWidth(font, text) + theme::textWidth(small, aside) + theme::kGap > box.width())
            aside.clear();
        theme::drawLine(painter, small, box, Qt::AlignTrailing | Qt::AlignVCenter, aside);
        const int room = box.width() - (aside.isEmpty() ? 0 : theme::textWidth(small, aside) + theme::kGap);
        painter->setPen(row.use == ListedSubject::Use::Deleted ? look.ink2 : look.ink);
        theme::drawLine(painter, font, box, Qt::AlignLeading | Qt::AlignVCenter,
                        theme::elided(font, text, Qt::ElideMiddle, room));
        if (option.state.testFlag(QStyle::State_HasFocus))
            theme::drawFocusRing(painter, option.rect.adjusted(1, 1, -1, -1), look, 3);
        painter->restore();
    }

private:
    Model* m_model;
};

SubjectPicker::SubjectPicker(QWidget* parent)
    : Card(parent)
    , m_model(new Model(this))
    , m_search(new widgets::SearchField(tr("Subject, field or ID"), this))
    , m_list(new QListView(this))
    , m_dropDown(new QComboBox(this))
    , m_remark(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary)) {
    body()->setContentsMargins(1, theme::kGap, 1, theme::kGap);
    auto* top = new QHBoxLayout;
    top->addWidget(m_search, 1);
    top->addWidget(m_dropDown, 2);
    auto* above = new QVBoxLayout;
    above->setContentsMargins(theme::kGap, 0, theme::kGap, 0);
    above->addLayout(top);
    above->addWidget(m_remark);
    body()->addLayout(above);
    body()->addWidget(m_list, 1);
    m_search->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_remark->setWordWrap(true);
    m_remark->hide();

    m_list->setAccessibleName(tr("Subjects"));
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setUniformItemSizes(true);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->viewport()->setAttribute(Qt::WA_Hover);
    m_list->setContextMenuPolicy(Qt::CustomContextMenu);
    m_list->setItemDelegate(new Delegate(m_model));
    m_list->setModel(m_model);
    auto* popup = new QListView(m_dropDown);
    popup->setUniformItemSizes(true);
    m_dropDown->setAccessibleName(tr("Subject"));
    m_dropDown->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_dropDown->setMaxVisibleItems(20);
    m_dropDown->setView(popup);
    m_dropDown->setItemDelegate(new Delegate(m_model));
    m_dropDown->setModel(m_model);
    setNarrow(false);

    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this,
            [this](const QModelIndex& index) { chooseRow(index.row()); });
    connect(m_dropDown, &QComboBox::activated, this, &SubjectPicker::chooseRow);
    connect(m_list, &QWidget::customContextMenuRequested, this, &SubjectPicker::showMenu);
    connect(m_search, &widgets::SearchField::leftDown, this, [this] { chooser()->setFocus(Qt::TabFocusReason); });
}

QWidget* SubjectPicker::chooser() const {
    return m_list->isHidden() ? static_cast<QWidget*>(m_dropDown) : m_list;
}

void SubjectPicker::setNarrow(bool isNarrow) {
    m_list->setVisible(!isNarrow);
    m_dropDown->setVisible(isNarrow);
    setMaximumWidth(isNarrow ? QWIDGETSIZE_MAX : theme::scaled(this, 264));
    setMinimumWidth(isNarrow ? 0 : maximumWidth());
    setSizePolicy(QSizePolicy::Preferred, isNarrow ? QSizePolicy::Maximum : QSizePolicy::Expanding);
}

void SubjectPicker::setSubjects(const QList<ListedSubject>& subjects, const QString& note) {
    m_remark->setText(note);
    m_remark->setVisible(!note.isEmpty());
    const QScopedValueRollback marking(m_isMarking, true);
    const int scrolled = m_list->verticalScrollBar()->value();
    if (!m_model->setSubjects(subjects))
        return;
    setCurrent(m_current);
    m_list->doItemsLayout();
    m_list->verticalScrollBar()->setValue(scrolled);
}

void SubjectPicker::setCurrent(const QString& subject) {
    const QScopedValueRollback marking(m_isMarking, true);
    m_current = subject;
    const auto& rows = m_model->rows;
    const auto found = subject.isEmpty() ? rows.end() : std::ranges::find(rows, subject, &ListedSubject::name);
    const int row = found == rows.end() ? -1 : static_cast<int>(found - rows.begin());
    m_list->selectionModel()->setCurrentIndex(m_model->index(row), QItemSelectionModel::ClearAndSelect);
    m_dropDown->setCurrentIndex(row);
}

void SubjectPicker::chooseRow(int row) {
    const QString subject = m_model->rows.value(row).name;
    if (!m_isMarking && !subject.isEmpty() && subject != m_current)
        emit chosen(subject);
}

QStringList SubjectPicker::subjectsInSight() const {
    constexpr qsizetype kInSight = 50;
    const int first =
        m_list->isHidden() ? m_dropDown->view()->verticalScrollBar()->value() : m_list->indexAt({1, 1}).row();
    QStringList names{m_current};
    for (const auto& row : m_model->rows.mid(std::max(0, first), kInSight))
        names.append(row.name);
    return names;
}

void SubjectPicker::showMenu(const QPoint& position) {
    QMenu menu(this);
    menu.addActions(m_rowActions);
    menu.addSeparator();
    menu.addAction(tr("Copy the name"), this, [this] { QGuiApplication::clipboard()->setText(m_current); });
    menu.addAction(tr("Copy the list"), this, [this] {
        QStringList lines;
        for (const auto& row : std::as_const(m_model->rows)) {
            if (row.name.isEmpty())
                continue;
            const QString latest = u"\t%1\t%2\t%3"_s.arg(row.type).arg(row.version).arg(row.id);
            lines.append(models::serdes::safeText(row.name) + (row.type.isEmpty() ? QString() : latest));
        }
        QGuiApplication::clipboard()->setText(lines.join(u'\n'));
    });
    menu.exec(m_list->viewport()->mapToGlobal(position));
}

} // namespace ui::schemas
