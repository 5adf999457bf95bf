#include "ui/charts/period_choice.h"

#include "models/base/moment.h"
#include "models/base/time_zone.h"
#include "ui/charts/chart_points.h"
#include "ui/charts/time_axis.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/fields.h"

#include <QFormLayout>
#include <QKeyEvent>
#include <array>
#include <optional>

namespace ui::charts {
namespace {

/// Qt sizes a box by the ink of its texts, but a time that ends in 1 needs more room than its ink.
class PeriodBox : public QComboBox {
public:
    using QComboBox::QComboBox;
    [[nodiscard]] QSize sizeHint() const override {
        return QComboBox::sizeHint() + QSize(fontMetrics().horizontalAdvance(u'1') / 2, 0);
    }
};

struct NamedPeriod {
    QStringView word;
    qint64 spanMs;
};
constexpr std::array<NamedPeriod, 5> kNamedPeriods{
    {{u"15min", 900'000}, {u"1h", 3'600'000}, {u"6h", 21'600'000}, {u"1d", 86'400'000}, {u"7d", 604'800'000}}};
constexpr int kRangeIndex = kNamedPeriods.size();
constexpr QStringView kSincePrefix = u"since-";

/// Returns kRangeIndex for any other word.
int indexOfPeriod(QStringView word) {
    return static_cast<int>(std::ranges::find(kNamedPeriods, word, &NamedPeriod::word) - kNamedPeriods.begin());
}

bool isShowableSpan(qint64 spanMs) {
    return spanMs >= TimeAxis::kSpanMinMs && spanMs <= TimeAxis::kSpanMaxMs;
}

std::optional<std::pair<qint64, qint64>> rangeOfPeriod(const QString& period) {
    const qint64 fromMs = period.section(u'-', 0, 0).toLongLong();
    const qint64 toMs = period.section(u'-', 1).toLongLong();
    if (fromMs <= 0 || toMs <= 0 || !isShowableSpan(toMs - fromMs))
        return std::nullopt;
    return std::pair(fromMs, toMs);
}

/// Returns the text of the period, or a sentence that says what is wrong.
std::expected<QString, QString> typedPeriod(const QString& from, const QString& to) {
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    const auto fromMs = models::parseMoment(from, nowMs);
    const auto toMs = models::parseMoment(to, nowMs);
    if (!fromMs || !toMs)
        return std::unexpected(shell::whatFailed(fromMs ? toMs.error() : fromMs.error()));
    const qint64 endMs = std::min(*toMs, nowMs);
    if (*fromMs >= endMs)
        return std::unexpected(PeriodChoice::tr("The start must be in the past, and before the end."));
    if (!isShowableSpan(endMs - *fromMs))
        return std::unexpected(PeriodChoice::tr("Choose a range between 20 seconds and 400 days."));
    return QStringLiteral("%1-%2").arg(*fromMs).arg(endMs);
}

} // namespace

PeriodChoice::PeriodChoice(TimeAxis* axis, QWidget* parent)
    : QWidget(parent)
    , m_axis(axis) {
    const QStringList labels{tr("15 min"), tr("1 h"), tr("6 h"), tr("1 d"), tr("7 d"), tr("Range…")};
    m_row = new widgets::SegmentedChoice(labels, this);
    m_row->installEventFilter(this);
    m_dropDown = new PeriodBox(this);
    m_dropDown->addItems(labels);
    m_dropDown->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins({});
    for (auto* widget : std::initializer_list<QWidget*>{m_row, m_dropDown}) {
        widget->setAccessibleName(tr("Period"));
        layout->addWidget(widget);
    }
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_dropDown->hide();
    setFocusProxy(m_row);
    apply(kNamedPeriods.front().word.toString());
    connect(m_row, &widgets::SegmentedChoice::chosen, this, &PeriodChoice::choose);
    connect(m_dropDown, &QComboBox::activated, this, &PeriodChoice::choose);
    connect(axis, &TimeAxis::moved, this, &PeriodChoice::followAxis);
}

void PeriodChoice::setCompact(bool compact) {
    QWidget* shown = compact ? static_cast<QWidget*>(m_dropDown) : m_row;
    QWidget* before = focusProxy();
    if (shown == before)
        return;
    shown->show();
    if (before->hasFocus())
        shown->setFocus();
    before->hide();
    setFocusProxy(shown);
}

void PeriodChoice::setPeriod(const QString& period) {
    if (period != m_period)
        apply(period);
}

QString PeriodChoice::since(qint64 fromMs) {
    return kSincePrefix.toString() + QString::number(fromMs);
}

void PeriodChoice::apply(const QString& period) {
    const qint64 sinceMs = period.startsWith(kSincePrefix) ? period.mid(kSincePrefix.size()).toLongLong() : 0;
    if (const int index = indexOfPeriod(period); index != kRangeIndex) {
        m_period = period;
        m_axis->setDataStart(0);
        m_axis->setDefaultSpan(kNamedPeriods.at(static_cast<std::size_t>(index)).spanMs);
    } else if (sinceMs > 0) {
        m_period = since(sinceMs);
        m_axis->setDataStart(sinceMs);
        m_axis->setDefaultSpan(TimeAxis::kSpanMaxMs);
    } else if (const auto range = rangeOfPeriod(period)) {
        m_period = period;
        m_axis->setRange(range->first, range->second);
    }
}

void PeriodChoice::choose(int index) {
    if (index == kRangeIndex) {
        askForRange();
        return;
    }
    apply(kNamedPeriods.at(static_cast<std::size_t>(index)).word.toString());
    emit chosen();
}

void PeriodChoice::followAxis() {
    const auto named = std::ranges::find(kNamedPeriods, m_axis->defaultSpanMs(), &NamedPeriod::spanMs);
    const int index = m_axis->showsDefaultSpan() ? static_cast<int>(named - kNamedPeriods.begin()) : kRangeIndex;
    if (m_dialog == nullptr && (index != m_row->current() || index != m_dropDown->currentIndex())) {
        m_row->setCurrent(index);
        m_dropDown->setCurrentIndex(index);
    }
    const qint64 sinceMs = m_axis->showsDefaultSpan() ? m_axis->dataStartMs() : 0;
    setRangeText(sinceMs > 0 ? tr("Since %1").arg(minuteLabel(sinceMs, m_axis->nowMs())) : tr("Range…"));
    if (index == kRangeIndex && sinceMs == 0)
        return;
    const QString live = index == kRangeIndex ? since(sinceMs) : named->word.toString();
    if (std::exchange(m_period, live) != live) // The user left a range for the live view.
        emit chosen();
}

void PeriodChoice::setRangeText(const QString& text) {
    if (text == m_dropDown->itemText(kRangeIndex))
        return;
    m_row->setText(kRangeIndex, text);
    m_dropDown->setItemText(kRangeIndex, text);
}

void PeriodChoice::askForRange() {
    if (m_dialog != nullptr)
        return;
    m_dialog = new widgets::Dialog(tr("Show a range"),
                                   tr("Type times such as 14:00, yesterday 9:30, 2026-11-26 14:00 or 2 h ago."), this);
    auto* form = widgets::formLayout();
    const auto addField = [this, form](const QString& label, qint64 timeMs) {
        auto* field = new QLineEdit(models::zone::at(timeMs).toString(u"yyyy-MM-dd HH:mm:ss"), m_dialog);
        field->setAccessibleName(label);
        form->addRow(label, field);
        return field;
    };
    auto* from = addField(tr("From"), m_axis->fromMs());
    auto* to = addField(tr("To"), m_axis->toMs());
    m_dialog->body()->addLayout(form);
    m_dialog->addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { m_dialog->dismiss(); });
    m_dialog->addChoice(tr("Show"), theme::ButtonKind::Primary, [this, from, to] {
        const auto period = typedPeriod(from->text(), to->text());
        if (!period) {
            m_dialog->setProblem(period.error());
            return;
        }
        apply(*period);
        m_dialog->dismiss();
        emit chosen();
    });
    connect(m_dialog, &widgets::Dialog::closed, this, [this] {
        m_dialog = nullptr;
        followAxis();
    });
    connect(this, &QObject::destroyed, m_dialog, &QObject::deleteLater); // The dialog belongs to the window.
    m_dialog->open();
    from->setFocus();
    from->selectAll();
}

/// The row is silent when its current choice is chosen again, but a range must stay open to change.
bool PeriodChoice::eventFilter(QObject* watched, QEvent* event) {
    const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->key() : 0;
    const bool isPressed = event->type() == QEvent::MouseButtonRelease || key == Qt::Key_Space ||
                           key == Qt::Key_Return || key == Qt::Key_Enter;
    if (!isPressed || m_row->current() != kRangeIndex)
        return QWidget::eventFilter(watched, event);
    askForRange();
    return true;
}

} // namespace ui::charts
