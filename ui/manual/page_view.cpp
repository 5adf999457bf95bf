#include "ui/manual/page_view.h"

#include "models/base/task.h"
#include "ui/shell/pieces.h"
#include "ui/theme/keyboard_use.h"
#include "ui/theme/style.h"

#include <QAbstractTextDocumentLayout>
#include <QPainter>
#include <QScrollBar>
#include <QTextBlock>
#include <QTimer>

namespace ui::manual {

using namespace Qt::StringLiterals;

namespace {
constexpr int kSettleMs = 50;
constexpr int kRoomAbove = 16; ///< It stays free above the line that is scrolled to the top.
constexpr int kButtonSize = 24;
constexpr qsizetype kMarksMax = 200; ///< The limit applies to each word.
} // namespace

PageView::PageView(QWidget* parent)
    : QTextBrowser(parent)
    , m_settling(new QTimer(this)) {
    setAccessibleName(tr("Text of the manual"));
    setFrameShape(QFrame::NoFrame);
    setLayoutDirection(Qt::LeftToRight); // The manual is English.
    setOpenLinks(false);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn); // The width of the text must not depend on its height.
    viewport()->setAutoFillBackground(false);
    m_settling->setSingleShot(true);
    m_settling->setInterval(kSettleMs);
    connect(m_settling, &QTimer::timeout, this, &PageView::typeset);
}

PageView::~PageView() {
    if (m_page.text) // The base classes use the document until they are gone.
        m_page.text.release()->setParent(this);
}

void PageView::present(Content content) {
    m_content = std::move(content);
    typeset();
}

Paper PageView::paper() const {
    return {theme::of(this), viewport()->width(), devicePixelRatioF()};
}

void PageView::typeset() {
    m_settling->stop();
    m_isSet = false;
    models::task::run(
        this, [content = m_content, wanted = paper()] { return readPictures(content.folder, content.blocks, wanted); },
        [this, generation = ++m_generation, wanted = paper()](const QHash<QString, QImage>& pictures) {
            if (generation != m_generation)
                return;
            if (wanted != paper())
                return typeset();
            m_paper = wanted;
            install(makeDocument(m_content.blocks, pictures, m_paper));
        });
}

void PageView::install(PageDocument page) {
    setExtraSelections({});
    const PageDocument before = std::exchange(m_page, std::move(page));
    if (std::ranges::any_of(m_buttons, &QWidget::hasFocus))
        setFocus(Qt::OtherFocusReason);
    qDeleteAll(std::exchange(m_buttons, {}));
    setDocument(m_page.text.get());
    const auto icon = [](const theme::Theme& t, bool hovered) {
        return shell::PieceLine{{shell::Piece::icon(u"copy"_s, hovered ? t.ink : t.ink2, 14)}, 0, 5};
    };
    for (const auto& example : std::as_const(m_page.examples)) {
        auto* copy =
            widgets::localAction(this, tr("Copy this example"), [this, code = example.code] { emit copyWanted(code); });
        m_buttons.append(new shell::FlatButton(copy, icon, viewport()));
        m_buttons.last()->setCursor(Qt::ArrowCursor);
        copy->setParent(m_buttons.last());
    }
    leaveRoomAtEnd();
    scrollToStart();
    placeButtons();
    m_isSet = true;
    emit moved();
}

void PageView::leaveRoomAtEnd() {
    if (m_page.headings.size() < 2)
        return;
    const qreal lastSection = document()->size().height() - topOf(m_page.headings.last().position);
    QTextBlockFormat room;
    room.setTopMargin(std::max(0.0, viewport()->height() - lastSection));
    QTextCursor(document()->lastBlock()).setBlockFormat(room);
}

int PageView::markWords(int from, int to) {
    QList<ExtraSelection> marks;
    QTextCharFormat marked;
    marked.setBackground(theme::mix(m_paper.theme.warn, m_paper.theme.panel, 0.25));
    const QStringList words = m_content.words.split(u' ', Qt::SkipEmptyParts);
    for (const QString& word : words) {
        QTextCursor found = document()->find(word, from);
        for (qsizetype count = 0; !found.isNull() && count < kMarksMax; ++count) {
            marks.append({found, marked});
            found = document()->find(word, found);
        }
    }
    setExtraSelections(marks);
    for (const QString& wanted : QStringList{words.join(u' ')} + words)
        if (const QTextCursor found = document()->find(wanted, from); !found.isNull() && found.selectionStart() < to)
            return found.selectionStart();
    return -1;
}

void PageView::scrollToStart() {
    const auto& headings = m_page.headings;
    const auto heading = std::ranges::find(headings, m_content.anchor, &PageDocument::Heading::anchor);
    const qsizetype index = heading == headings.end() ? 0 : heading - headings.begin();
    const int start = index == 0 ? 0 : headings[index].position;
    const int match = markWords(start, index + 1 < headings.size() ? headings[index + 1].position : INT_MAX);
    const int first = m_content.position >= 0 ? m_content.position : start;
    int top = first == 0 ? 0 : topOf(first) - kRoomAbove;
    const bool hidesMatch = match >= 0 && topOf(match) > top + viewport()->height() * 3 / 4;
    if (m_content.position < 0 && hidesMatch)
        top = topOf(match) - viewport()->height() / 3;
    QTextCursor cursor(document()); // Tab continues from here to the next link.
    cursor.setPosition(std::min(first, document()->characterCount() - 1));
    setTextCursor(cursor);
    // The scroll bar would learn the document's height only in the next turn of the loop.
    verticalScrollBar()->setMaximum(std::max(0, qRound(document()->size().height()) - viewport()->height()));
    verticalScrollBar()->setValue(top);
}

int PageView::topOf(int position) const {
    const QTextBlock block = document()->findBlock(position);
    if (!block.isValid())
        return 0;
    const qreal top = document()->documentLayout()->blockBoundingRect(block).top();
    const QTextLine line = block.layout()->lineForTextPosition(position - block.position());
    return qRound(top + (line.isValid() ? line.y() : 0));
}

QString PageView::anchorInView() const {
    const int top = verticalScrollBar()->value() + 3 * kRoomAbove;
    QString anchor = m_page.headings.value(0).anchor;
    for (const auto& heading : m_page.headings)
        if (topOf(heading.position) <= top)
            anchor = heading.anchor;
    return anchor;
}

QString PageView::exampleInView() const {
    for (const auto& example : m_page.examples)
        if (boxOf(example).intersects(viewport()->rect()))
            return example.code;
    return {};
}

QRect PageView::boxOf(const PageDocument::Example& example) const {
    const QRectF text = document()->documentLayout()->blockBoundingRect(document()->findBlock(example.position));
    return {m_paper.margin(), qRound(text.top()) - kExamplePadding - verticalScrollBar()->value(),
            m_paper.columnWidth(), qRound(text.height()) + 2 * kExamplePadding};
}

void PageView::placeButtons() {
    constexpr int kInset = 5;
    for (qsizetype i = 0; i < m_buttons.size(); ++i) {
        const QRect shown = boxOf(m_page.examples[i]) & viewport()->rect();
        const int height = std::max(kButtonSize, m_buttons[i]->minimumSizeHint().height()); // Large text needs more.
        const bool hasRoom = shown.height() >= height + kInset;
        if (!hasRoom && m_buttons[i]->hasFocus())
            setFocus(Qt::OtherFocusReason);
        m_buttons[i]->setGeometry(shown.right() - kButtonSize - kInset + 1, shown.top() + kInset, kButtonSize, height);
        m_buttons[i]->setVisible(hasRoom);
    }
}

void PageView::paintEvent(QPaintEvent* event) {
    if (m_isSet && m_paper != paper() && !m_settling->isActive())
        m_settling->start();
    QPainter painter(viewport());
    for (const auto& example : std::as_const(m_page.examples))
        if (const QRect box = boxOf(example); box.intersects(viewport()->rect()))
            theme::drawBox(&painter, box, m_paper.theme.bg, m_paper.theme.line);
    painter.end();
    QTextBrowser::paintEvent(event);
    if (theme::showsFocus(this)) {
        QPainter ring(viewport());
        theme::drawFocusRing(&ring, viewport()->rect(), theme::of(this), theme::kRadius);
    }
}

void PageView::focusInEvent(QFocusEvent* event) {
    QTextBrowser::focusInEvent(event);
    viewport()->update();
}

void PageView::focusOutEvent(QFocusEvent* event) {
    QTextBrowser::focusOutEvent(event);
    viewport()->update();
}

void PageView::resizeEvent(QResizeEvent* event) {
    const bool wasSet = std::exchange(m_isSet, false); // Qt scrolls while it breaks the lines again.
    QTextBrowser::resizeEvent(event);
    m_isSet = wasSet;
    placeButtons();
}

void PageView::scrollContentsBy(int dx, int dy) {
    QTextBrowser::scrollContentsBy(dx, dy);
    if (theme::showsFocus(this))
        viewport()->update(); // The ring must not scroll with the text.
    placeButtons();
    if (!m_isSet || m_paper != paper())
        return;
    m_content.position = cursorForPosition({0, kRoomAbove + 2}).position();
    emit moved();
}

} // namespace ui::manual
