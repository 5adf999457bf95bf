#include "ui/shell/pieces.h"

#include "models/base/format.h"
#include "ui/theme/icons.h"
#include "ui/theme/keyboard_use.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/doubt.h"
#include "ui/widgets/pill.h"

#include <QPainter>

namespace ui::shell {

namespace {

constexpr int kShortestText = 44;
constexpr int kBadgePadding = 5;
constexpr int kBadgeIcon = 12;
constexpr int kBadgeTextStart = kBadgePadding + kBadgeIcon + 3;

/// It is -1 for a piece that is left out.
int widthOfPiece(const Piece& piece, const theme::Theme& theme) {
    switch (piece.kind) {
    case Piece::Kind::Text:
        return piece.value.isEmpty()
                   ? -1
                   : theme::textWidth(theme.font(piece.face), models::format::inOrder(piece.value)) + 1;
    case Piece::Kind::KeyCap:
        return theme::textWidth(theme.font(theme::Face::MonoSmall), piece.value) + 10;
    case Piece::Kind::Icon:
        return piece.value.isEmpty() ? -1 : piece.size;
    case Piece::Kind::WarnBadge:
    case Piece::Kind::BadBadge:
        return piece.value.isEmpty()
                   ? -1
                   : kBadgeTextStart + theme::textWidth(theme.font(piece.face), piece.value) + kBadgePadding + 1;
    case Piece::Kind::Stretch:
        return -1;
    default:
        return piece.size;
    }
}

void paintProgress(QPainter* painter, const QRect& box, double share, Qt::LayoutDirection direction,
                   const theme::Theme& theme) {
    const QRect track(box.left(), box.center().y() - 1, box.width(), 5);
    theme::drawBox(painter, track, share < 0 ? theme::mix(theme.accent, theme.line, 0.3) : theme.line, {}, 2.5);
    if (share <= 0)
        return;
    const QRect done(track.topLeft(), QSize(std::max(5, qRound(track.width() * std::min(1.0, share))), track.height()));
    theme::drawBox(painter, QStyle::visualRect(direction, track, done), theme.accent, {}, 2.5);
}

void paintBadge(QPainter* painter, const Piece& piece, const QRect& box, Qt::LayoutDirection direction,
                const theme::Theme& theme) {
    const int height = theme.rowHeight() - 9;
    const QRect pill(box.left(), box.top() + (box.height() - height) / 2, box.width(), height);
    theme::drawBox(painter, pill, theme.panel, theme::mix(piece.color, theme.panel, 0.25), height / 2.0);
    const QRect icon(pill.left() + kBadgePadding, pill.top(), kBadgeIcon, height);
    theme::drawIcon(painter, QStyle::visualRect(direction, pill, icon),
                    piece.kind == Piece::Kind::BadBadge ? QStringLiteral("failed") : QStringLiteral("warning"),
                    piece.color);
    painter->setPen(piece.color);
    theme::drawLine(painter, theme.font(piece.face),
                    QStyle::visualRect(direction, pill, pill.adjusted(kBadgeTextStart, 0, 0, 0)),
                    Qt::AlignVCenter | Qt::AlignLeading, piece.value);
}

void paintPiece(QPainter* painter, const Piece& piece, const QRect& box, Qt::LayoutDirection direction,
                const theme::Theme& theme) {
    switch (piece.kind) {
    case Piece::Kind::Text: {
        const QFont font = theme.font(piece.face);
        painter->setPen(piece.color);
        theme::drawLine(painter, font, box, Qt::AlignVCenter | Qt::AlignLeading,
                        theme::elided(font, models::format::inOrder(piece.value), Qt::ElideRight, box.width()));
        if (piece.isDoubted) {
            const QSize size(box.width(), QFontMetrics(font).height() + 2);
            widgets::drawDoubtLine(painter, QStyle::alignedRect(direction, Qt::AlignCenter, size, box), theme);
        }
        break;
    }
    case Piece::Kind::Icon:
        theme::drawIcon(painter, box, piece.value, piece.color, theme.ink2);
        break;
    case Piece::Kind::ClusterMark:
        theme::drawClusterMark(painter, box, piece.value, theme);
        break;
    case Piece::Kind::KeyCap:
        widgets::drawKeyCap(painter, box, piece.value, theme);
        break;
    case Piece::Kind::Progress:
        paintProgress(painter, box, piece.share, direction, theme);
        break;
    case Piece::Kind::WarnBadge:
    case Piece::Kind::BadBadge:
        paintBadge(painter, piece, box, direction, theme);
        break;
    case Piece::Kind::Stretch:
        break;
    }
}

} // namespace

int PieceLine::width(const theme::Theme& theme) const {
    int all = 0;
    for (const auto& piece : pieces)
        if (const int one = widthOfPiece(piece, theme); one >= 0)
            all += one + gap;
    return std::max(0, all - gap) + 2 * padding;
}

void PieceLine::paint(QPainter* painter, const QRect& box, Qt::LayoutDirection direction,
                      const theme::Theme& theme) const {
    QList<int> widths;
    for (const auto& piece : pieces)
        widths.append(widthOfPiece(piece, theme));
    int spare = box.width() - width(theme);
    // Each text first keeps a few letters. If that is not enough, it goes.
    for (const int least : {kShortestText, 0}) {
        for (const int rank : {2, 1}) {
            for (qsizetype i = 0; i < pieces.size() && spare < 0; ++i) {
                if (pieces[i].yields != rank || widths[i] <= least)
                    continue;
                const int cut = least == 0 && rank == 2 ? widths[i] + gap : std::min(-spare, widths[i] - least);
                widths[i] -= cut;
                spare += cut;
            }
        }
    }
    for (qsizetype i = 0; i < pieces.size() && spare > 0; ++i) { // A text that went may have left room for another.
        const int back = pieces[i].yields == 1 ? std::min(spare, widthOfPiece(pieces[i], theme) - widths[i]) : 0;
        widths[i] += back;
        spare -= back;
    }
    painter->save();
    painter->setLayoutDirection(direction);
    int x = box.left() + padding;
    for (qsizetype i = 0; i < pieces.size(); ++i) {
        if (pieces[i].kind == Piece::Kind::Stretch)
            x += std::max(0, std::exchange(spare, 0));
        if (widths[i] < 0)
            continue;
        paintPiece(painter, pieces[i], QStyle::visualRect(direction, box, QRect(x, box.top(), widths[i], box.height())),
                   direction, theme);
        x += widths[i] + gap;
    }
    painter->restore();
}

FlatButton::FlatButton(QAction* action, Content content, QWidget* parent)
    : Button(action, theme::ButtonKind::Quiet, parent)
    , m_content(std::move(content)) {
    setAttribute(Qt::WA_Hover);
    setFocusPolicy(Qt::TabFocus); // A click leaves the keyboard on the page.
}

PieceLine FlatButton::content() const {
    return m_content(theme::of(this), underMouse());
}

void FlatButton::refresh() {
    if (sizeHint().width() != width())
        updateGeometry();
    update();
}

QSize FlatButton::sizeHint() const {
    const auto& t = theme::of(this);
    return {content().width(t), t.rowHeight() - 4};
}

void FlatButton::paintEvent(QPaintEvent*) {
    const auto& t = theme::of(this);
    QPainter painter(this);
    if (m_ringColor && (theme::showsFocus(this) || underMouse())) {
        theme::drawBox(&painter, rect().adjusted(0, 1, 0, -1), {}, m_ringColor(t), theme::kChipRadius);
    } else if (m_tinted && (underMouse() || isDown())) {
        QColor tint = t.ink;
        tint.setAlphaF(0.06F);
        theme::drawBox(&painter, rect(), tint, {});
    }
    content().paint(&painter, rect(), layoutDirection(), t);
    if (hasFocus() && !m_ringColor)
        theme::drawFocusRing(&painter, rect(), t);
}

QString plainToolTip(const QString& text) {
    return text.isEmpty() ? QString() : QStringLiteral("<span>%1</span>").arg(text.toHtmlEscaped());
}

QString plainMenuText(QString text) {
    return text.replace(u'&', QStringLiteral("&&")).replace(u'\t', u' ');
}

} // namespace ui::shell
