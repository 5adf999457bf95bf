#include "ui/query/limit_editor.h"

#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/base/typed_words.h"
#include "models/topics/typed_number.h"
#include "ui/theme/style.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"

#include <QBoxLayout>
#include <QFormLayout>
#include <QKeyEvent>
#include <QListView>
#include <QPainter>
#include <QRegularExpression>
#include <QScreen>
#include <QStringListModel>

namespace ui::query {

using namespace Qt::StringLiterals;

namespace {

constexpr int kEditorWidth = 360;

/// A query's time in the form in which people write one.
QString editableTime(const QString& text) {
    const auto moment = models::parseMoment(text);
    return moment && text == models::momentText(*moment) ? models::format::dateTime(*moment) : models::localTime(text);
}

QString missingPartition(int partition, int count) {
    return count > 0 && partition >= count
               ? LimitEditor::tr("The topic has no partition %1. Its last one is %2.").arg(partition).arg(count - 1)
               : QString();
}

} // namespace

LimitEditor::LimitEditor(Query query, QWidget* parent)
    : QWidget(parent, Qt::Popup)
    , m_query(std::move(query))
    , m_body(new QVBoxLayout)
    , m_form(widgets::formLayout())
    , m_problem(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Bad)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setAccessibleName(tr("Edit filter"));
    setFixedWidth(static_cast<int>(kEditorWidth * theme::of(this).textScale));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 12, 12, 12);
    column->setSpacing(theme::kGap);
    column->addLayout(m_body);
    m_body->addLayout(m_form);
    m_problem->setWordWrap(true);
    m_problem->hide();
    column->addWidget(m_problem);
}

QLineEdit* LimitEditor::addField(const QString& name, const QString& placeholder, const QString& text) {
    auto* field = new QLineEdit(text, this);
    field->setAccessibleName(name);
    field->setPlaceholderText(placeholder);
    widgets::setMono(field);
    m_form->addRow(name, field);
    if (focusProxy() == nullptr)
        setFocusProxy(field);
    return field;
}

void LimitEditor::addHint(const QString& text) {
    auto* hint = new widgets::PlainLabel(text, this, theme::Face::Small, theme::Ink::Secondary);
    hint->setWordWrap(true);
    m_body->addWidget(hint);
}

void LimitEditor::editTopic(int index, const QStringList& choices) {
    auto* filter = addField(tr("Topic"), tr("Filter topics"), {});
    auto* list = new QListView(this);
    auto* names = new QStringListModel(choices, list);
    list->setModel(names);
    list->setAccessibleName(tr("Topics"));
    list->setUniformItemSizes(true);
    list->setEditTriggers(QAbstractItemView::NoEditTriggers);
    list->setTextElideMode(Qt::ElideMiddle);
    list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list->setFixedHeight(9 * theme::of(this).rowHeight());
    list->setCurrentIndex(names->index(static_cast<int>(choices.indexOf(m_query.topics.value(index)))));
    m_body->addWidget(list);
    connect(filter, &QLineEdit::textChanged, list, [list, names, choices](const QString& text) {
        const QStringList shown = choices.filter(text.trimmed(), Qt::CaseInsensitive);
        names->setStringList(shown);
        list->setCurrentIndex(names->index(static_cast<int>(std::max<qsizetype>(0, shown.indexOf(text.trimmed())))));
    });
    connect(list, &QListView::clicked, this, &LimitEditor::apply);
    m_read = [list, index](Query& query) {
        const QString name = list->currentIndex().data().toString();
        if (name.isEmpty())
            return tr("Select a topic from the list.");
        if (index < query.topics.size())
            query.topics[index] = name;
        else
            query.topics.append(name);
        query.topics.removeDuplicates();
        return QString();
    };
}

void LimitEditor::editTime() {
    auto* from = addField(tr("From"), tr("the beginning"), editableTime(m_query.since));
    auto* until = addField(tr("Until"), tr("now"), editableTime(m_query.until));
    addHint(tr("For example 14:00, yesterday 9:30, 2 h ago or 2026-11-26 14:00."));
    auto* presets = new widgets::FlowLayout(theme::kGap / 2);
    m_body->addLayout(presets);
    const auto preset = [&](const QString& name, const QString& first, const QString& last) {
        auto* action = widgets::localAction(this, name, [this, from, until, first, last] {
            from->setText(first);
            until->setText(last);
            apply();
        });
        presets->addWidget((new widgets::Button(action, theme::ButtonKind::Normal, this))->small());
    };
    preset(tr("Last 15 min"), u"15 min ago"_s, {});
    preset(tr("Last hour"), u"1 h ago"_s, {});
    preset(tr("Today"), u"today"_s, {});
    preset(tr("Yesterday"), u"yesterday"_s, u"today"_s);
    m_read = [from, until](Query& query) {
        query.since = models::portableTime(from->text().trimmed());
        query.until = models::portableTime(until->text().trimmed());
        const auto range = query.times();
        return range ? QString() : range.error().why;
    };
}

void LimitEditor::editPartitions(int count) {
    auto* field = addField(tr("Partitions"), tr("all"), m_query.valueText(Limit::Partitions));
    addHint(count > 0 ? tr("For example 0-2, 5. The topic has %n partition(s).", nullptr, count)
                      : tr("For example 0-2, 5."));
    m_read = [field, count](Query& query) {
        const auto numbers = parsePartitions(field->text());
        if (!numbers)
            return numbers.error().why;
        query.partitions = *numbers;
        query.unreadPartitions.clear();
        if (!numbers->isEmpty() && query.start.partition >= 0 && !numbers->contains(query.start.partition))
            query.start = {};
        return numbers->isEmpty() ? QString() : missingPartition(numbers->last(), count);
    };
}

void LimitEditor::editStart(int partitionCount) {
    const Start& start = m_query.start;
    auto* kind = new widgets::SegmentedChoice({tr("Beginning"), tr("Offset"), tr("Time")}, this);
    kind->setAccessibleName(tr("Start from"));
    kind->setCurrent(std::max(0, static_cast<int>(start.kind) - 1));
    m_body->insertWidget(0, kind);
    setFocusProxy(kind);
    const QString prefix = start.partition < 0 ? QString() : QString::number(start.partition) + u':';
    auto* offset = addField(tr("Offset"), tr("42 or 3:42"),
                            start.kind == Start::Kind::Offset ? prefix + QString::number(start.offset) : QString());
    auto* time = addField(tr("Time"), tr("yesterday 14:00"), editableTime(start.time));
    addHint(tr("The list opens here, and you can scroll both ways. A search ignores the start position."));
    connect(offset, &QLineEdit::textChanged, kind, [kind] { kind->setCurrent(1); });
    connect(time, &QLineEdit::textChanged, kind, [kind] { kind->setCurrent(2); });
    m_read = [kind, offset, time, partitionCount](Query& query) {
        query.start = {.kind = static_cast<Start::Kind>(kind->current() + 1)};
        if (query.start.kind == Start::Kind::Time) {
            query.start.time = models::portableTime(time->text().trimmed());
            const auto moment = models::parseMoment(query.start.time);
            return moment ? QString() : moment.error().why;
        }
        if (query.start.kind == Start::Kind::Offset) {
            static const QRegularExpression form(u"^\\s*(?:([0-9]{1,9})\\s*:\\s*)?([0-9].*)$"_s);
            const auto match = form.match(offset->text().normalized(QString::NormalizationForm_KC));
            const auto number = models::topics::typedNumber(match.captured(2), QLocale());
            query.start.offset = number ? number->times(1).value_or(-1) : -1;
            if (query.start.offset < 0)
                return tr("Enter an offset like 42, or 3:42 for offset 42 of partition 3.");
            if (!match.captured(1).isEmpty())
                query.start.partition = match.captured(1).toInt();
            if (query.start.partition >= 0 && !query.partitions.isEmpty() &&
                !query.partitions.contains(query.start.partition))
                return tr("The Partitions filter leaves out partition %1.").arg(query.start.partition);
        }
        return missingPartition(query.start.partition, partitionCount);
    };
}

void LimitEditor::editReadLimits() {
    constexpr qint64 kMegabyte = 1'000'000, kGigabyte = 1000 * kMegabyte;
    const auto choice = [this](const QString& name, QList<qint64> amounts, qint64 current, bool isRate) {
        auto* box = new QComboBox(this);
        box->setAccessibleName(name);
        if (!amounts.contains(current))
            amounts.append(current);
        for (const qint64 amount : std::as_const(amounts))
            box->addItem(amount == 0 ? tr("None")
                         : isRate    ? models::format::byteRate(static_cast<double>(amount))
                                     : models::format::bytes(amount),
                         amount);
        box->setCurrentIndex(static_cast<int>(amounts.indexOf(current)));
        m_form->addRow(name, box);
        return box;
    };
    auto* cap = choice(tr("Read limit"), {0, kGigabyte, 10 * kGigabyte, 100 * kGigabyte}, m_query.bytesMax, false);
    auto* pace =
        choice(tr("Speed limit"), {0, 100 * kMegabyte, 20 * kMegabyte, 5 * kMegabyte}, m_query.bytesPerSecond, true);
    setFocusProxy(cap);
    addHint(tr("These limits spare a busy cluster during a search."));
    m_read = [cap, pace](Query& query) {
        query.bytesMax = cap->currentData().toLongLong();
        query.bytesPerSecond = pace->currentData().toLongLong();
        return QString();
    };
}

void LimitEditor::popup(const QWidget* anchor) {
    auto* button = new widgets::Button(widgets::localAction(this, tr("Apply"), [this] { apply(); }),
                                       theme::ButtonKind::Primary, this);
    layout()->addWidget(button);
    layout()->setAlignment(button, Qt::AlignTrailing);
    resize(width(), layout()->hasHeightForWidth() ? layout()->totalHeightForWidth(width()) : sizeHint().height());
    const QRect room = anchor->screen()->availableGeometry();
    const QPoint below = anchor->mapToGlobal(QPoint(0, anchor->height() + theme::kGap));
    move(std::max(room.left(), std::min(below.x(), room.right() - width())),
         std::max(room.top(), std::min(below.y(), room.bottom() - height())));
    show();
    QWidget* first = focusProxy();
    setFocusProxy(nullptr);
    first->setFocus(Qt::TabFocusReason);
}

void LimitEditor::apply() {
    Query edited = m_query;
    if (const QString problem = m_read(edited); !problem.isEmpty()) {
        m_problem->setText(problem);
        m_problem->show();
        resize(width(), layout()->totalHeightForWidth(width()));
        return;
    }
    close();
    emit applied(edited);
}

void LimitEditor::keyPressEvent(QKeyEvent* event) {
    auto* list = findChild<QListView*>(QString(), Qt::FindDirectChildrenOnly);
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        apply();
    } else if (list != nullptr && (event->key() == Qt::Key_Down || event->key() == Qt::Key_Up)) {
        const int row = list->currentIndex().row() + (event->key() == Qt::Key_Down ? 1 : -1);
        if (const auto next = list->model()->index(row, 0); next.isValid() && !list->hasFocus())
            list->setCurrentIndex(next);
    } else {
        QWidget::keyPressEvent(event);
    }
}

void LimitEditor::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    theme::drawBox(&painter, rect(), theme::of(this).panel, theme::of(this).line2, 0);
}

} // namespace ui::query
