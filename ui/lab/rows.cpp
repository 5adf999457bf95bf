#include "ui/lab/rows.h"

#include "models/base/format.h"
#include "ui/theme/icons.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/button.h"
#include "ui/widgets/doubt.h"
#include "ui/widgets/pill.h"

#include <QMenu>
#include <QPainter>
#include <QRegularExpression>
#include <QStyle>
#include <QTextLayout>

namespace ui::lab {

using namespace Qt::StringLiterals;

namespace {
constexpr int kRowInset = 12, kMarkSize = 20, kSpanCharactersMax = 600;
}

theme::Ink inkOf(theme::Tone tone) {
    using enum theme::Ink;
    return std::array{Secondary, Accent, Good, Warn, Bad, Info}.at(static_cast<std::size_t>(tone));
}

QList<Span> withSettings(const QString& sentence, theme::Face face, theme::Ink ink) {
    static const QRegularExpression setting(uR"(\b[A-Za-z]\w+(?:\.[A-Za-z]\w*|=[\w.-]*\w)+(?:\(\S*\))?)"_s);
    QList<Span> spans;
    qsizetype done = 0;
    for (auto matches = setting.globalMatch(sentence); matches.hasNext();) {
        const auto match = matches.next();
        spans.append({sentence.sliced(done, match.capturedStart() - done), face, ink});
        spans.append({match.captured(), face == theme::Face::Small ? theme::Face::MonoSmall : theme::Face::Mono});
        done = match.capturedEnd();
    }
    spans.append({sentence.sliced(done), face, ink});
    return spans;
}

SpanLabel::SpanLabel(QWidget* parent)
    : QWidget(parent) {
    QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    widgets::setAccessibleRole(this, QAccessible::StaticText);
    hide();
}

void SpanLabel::setSpans(const QList<Span>& spans) {
    if (spans == m_spans)
        return;
    m_spans = spans;
    QString text;
    for (const auto& span : spans)
        text += span.text;
    setAccessibleName(text);
    setVisible(!text.isEmpty());
    updateGeometry();
    update();
}

int SpanLabel::layOut(int width, QPainter* painter) const {
    const auto& t = theme::of(this);
    QString text;
    QList<QTextLayout::FormatRange> ranges;
    for (const auto& span : m_spans) {
        QString part = models::format::inOrder(span.text.left(kSpanCharactersMax));
        if (span.text.size() > kSpanCharactersMax)
            part += u'…';
        QTextCharFormat format;
        format.setFont(t.font(span.face));
        format.setForeground(t.colour(span.ink));
        ranges.append({static_cast<int>(text.size()), static_cast<int>(part.size()), format});
        text += part;
    }
    QTextLayout layout(text, t.font(m_spans.value(0).face));
    QTextOption option(QStyle::visualAlignment(layoutDirection(), Qt::AlignLeading));
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    layout.setTextOption(option);
    layout.setFormats(ranges);
    int height = 0;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(std::max(width, 40));
        line.setPosition(QPointF(0, height + 1));
        height += qCeil(line.height()) + 2;
    }
    layout.endLayout();
    if (painter != nullptr)
        layout.draw(painter, QPoint(0, std::max(0, (this->height() - height) / 2)));
    return height;
}

void SpanLabel::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    layOut(width(), &painter);
}

class RowList::Row : public QWidget {
public:
    Row(const RowSpec& spec, QWidget* parent)
        : QWidget(parent)
        , m_title(new SpanLabel(this))
        , m_notes{new SpanLabel(this), new SpanLabel(this)}
        , m_figure(new widgets::DoubtedLabel(this, theme::Face::Strong))
        , m_unit(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary)) {
        const bool hasMark = !spec.badge.isEmpty() || !spec.icon.isEmpty();
        // The notes of a row with an icon are long, so they also take the room below its buttons.
        const bool notesBelow = spec.badge.isEmpty() && hasMark;
        auto* outer = new QHBoxLayout(this);
        outer->setContentsMargins(theme::kGap, 6, theme::kGap, notesBelow ? 8 : 5);
        outer->setSpacing(0);
        outer->addSpacing(kRowInset - theme::kGap + (hasMark ? kMarkSize + theme::kGap : 0));
        auto* whole = new QVBoxLayout;
        auto* line = new QHBoxLayout;
        auto* words = new QVBoxLayout;
        outer->addLayout(whole, 1);
        whole->setSpacing(1);
        words->setSpacing(0);
        line->setSpacing(4);
        whole->addLayout(line);
        line->addLayout(words, 1);
        words->addWidget(m_title);
        for (auto* note : m_notes)
            (notesBelow ? whole : words)->addWidget(note);
        line->addWidget(m_figure);
        line->addWidget(m_unit);
        if (!spec.unit.isEmpty())
            line->addSpacing(6);
        for (qsizetype i = 0; i < spec.buttons.size(); ++i) {
            const RowButton& wanted = spec.buttons[i];
            // The function is copied, because running it may replace the spec.
            auto* action =
                widgets::localAction(this, wanted.name, [this, i] { std::function(m_spec.buttons[i].run)(); });
            const auto kind = wanted.quiet ? theme::ButtonKind::Quiet : theme::ButtonKind::Normal;
            auto* button = (new widgets::Button(action, wanted.text, kind, this))->small();
            line->addWidget(button, 0, notesBelow ? Qt::AlignTop : Qt::AlignVCenter);
            m_buttons.append(button);
        }
    }

    [[nodiscard]] const QString& key() const { return m_spec.key; }
    [[nodiscard]] const QList<widgets::Button*>& buttons() const { return m_buttons; }

    void set(const RowSpec& spec) {
        if (spec.badge != m_spec.badge || spec.icon != m_spec.icon || spec.tone != m_spec.tone)
            update();
        m_spec = spec;
        m_title->setSpans(spec.title);
        m_notes[0]->setSpans(spec.notes.value(0));
        m_notes[1]->setSpans(spec.notes.value(1));
        m_figure->set(spec.figure, spec.figureDoubt);
        m_unit->setText(spec.unit);
        m_figure->setVisible(!spec.figure.isEmpty());
        m_unit->setVisible(!spec.unit.isEmpty());
        for (qsizetype i = 0; i < m_buttons.size(); ++i) {
            const RowButton& wanted = spec.buttons[i];
            QAction* action = m_buttons[i]->action();
            action->setText(wanted.name);
            action->setToolTip(
                u"<span>%1</span>"_s.arg((wanted.refusal.isEmpty() ? wanted.name : wanted.refusal).toHtmlEscaped()));
            action->setEnabled(wanted.refusal.isEmpty());
        }
    }

protected:
    void paintEvent(QPaintEvent*) override {
        const auto& t = theme::of(this);
        QPainter painter(this);
        painter.fillRect(0, 0, width(), 1, t.line);
        const int top = m_spec.badge.isEmpty() ? 8 : (height() - kMarkSize + 1) / 2;
        const QRect mark = QStyle::visualRect(layoutDirection(), rect(), {kRowInset, top, kMarkSize, kMarkSize});
        if (!m_spec.badge.isEmpty()) {
            theme::drawBox(&painter, mark, t.toneBg(m_spec.tone), {}, kMarkSize / 2.0);
            painter.setPen(t.toneInk(m_spec.tone));
        }
        if (!m_spec.icon.isEmpty())
            theme::drawIcon(&painter, mark.adjusted(2, 2, -3, -3), m_spec.icon, t.toneInk(m_spec.tone));
        else
            theme::drawLine(&painter, t.font(theme::Face::SmallMedium), mark.adjusted(-6, 0, 6, 0), Qt::AlignCenter,
                            m_spec.badge);
    }

private:
    RowSpec m_spec{};
    SpanLabel* m_title;
    std::array<SpanLabel*, 2> m_notes;
    widgets::DoubtedLabel* m_figure;
    widgets::PlainLabel* m_unit;
    QList<widgets::Button*> m_buttons;
};

RowList::RowList(QWidget* parent)
    : QWidget(parent)
    , m_layout(new QVBoxLayout(this)) {
    m_layout->setContentsMargins({});
    m_layout->setSpacing(0);
}

void RowList::setRows(const QList<RowSpec>& rows) {
    QList<Row*> shown;
    for (const auto& spec : rows) {
        const auto known = std::ranges::find(m_rows, spec.key, &Row::key);
        shown.append(known != m_rows.end() ? *known : new Row(spec, this));
        shown.last()->set(spec);
    }
    if (shown == m_rows)
        return;
    for (Row* row : std::as_const(m_rows)) {
        m_layout->removeWidget(row);
        if (shown.contains(row))
            continue;
        // Otherwise Qt would focus the next row's button, and a second Enter would press that.
        if (row->isAncestorOf(window()->focusWidget()))
            setFocus();
        row->hide();
        row->deleteLater();
    }
    m_rows = shown;
    // Qt links only focusable widgets, so the list is one while it anchors its buttons in the tab order.
    setFocusPolicy(Qt::TabFocus);
    QWidget* previous = this;
    for (Row* row : std::as_const(m_rows)) {
        m_layout->addWidget(row);
        row->show(); // The layout would show it only after the next paint.
        for (auto* button : row->buttons())
            setTabOrder(std::exchange(previous, button), button);
    }
    setFocusPolicy(Qt::NoFocus);
}

widgets::Card* makePanel(const QString& title, QWidget* parent) {
    auto* card = new widgets::Card(title, {}, parent);
    card->keepNoteInHead();
    card->body()->setContentsMargins(1, 6, 1, 2);
    card->body()->setSpacing(0);
    card->head()->setContentsMargins(kRowInset, 0, theme::kGap, 6);
    return card;
}

widgets::Button* smallButton(QAction* action, theme::ButtonKind kind, QWidget* parent, const QString& icon) {
    auto* button = (new widgets::Button(action, kind, parent))->small();
    if (!icon.isEmpty())
        button->setIcon(theme::icon(icon));
    return button;
}

QMenu* makeMenu(const QString& name, QWidget* parent) {
    auto* menu = new QMenu(parent);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(name);
    return menu;
}

LiveMark::LiveMark(QWidget* parent)
    : QWidget(parent) {
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    widgets::setAccessibleRole(this, QAccessible::StaticText);
}

void LiveMark::set(const QString& text, theme::Tone tone) {
    if (text == accessibleName() && tone == m_tone)
        return;
    m_tone = tone;
    setAccessibleName(text);
    // It never gets narrower, so that a changing rate does not move its neighbors.
    setMinimumWidth(std::max(minimumWidth(), sizeHint().width()));
    update();
}

QSize LiveMark::sizeHint() const {
    return {theme::textWidth(theme::of(this).font(theme::Face::Small), accessibleName()) + 22, 22};
}

void LiveMark::paintEvent(QPaintEvent*) {
    const auto& t = theme::of(this);
    QPainter painter(this);
    const auto mirrored = [this](const QRect& box) { return QStyle::visualRect(layoutDirection(), rect(), box); };
    const int left = width() - sizeHint().width();
    widgets::drawDot(&painter, QRectF(mirrored({left + 4, 0, 8, height()})).center(), m_tone,
                     m_tone == theme::Tone::Neutral, t);
    painter.setPen(t.colour(inkOf(m_tone)));
    theme::drawLine(&painter, t.font(theme::Face::Small), mirrored(rect().adjusted(left + 17, 0, 0, 0)),
                    Qt::AlignLeading | Qt::AlignVCenter, accessibleName());
}

} // namespace ui::lab
