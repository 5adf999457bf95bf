#include "ui/shell/sentence_label.h"

#include "models/base/format.h"
#include "models/session/cluster_session.h"
#include "ui/shell/pieces.h"
#include "ui/widgets/doubt.h"

#include <QEvent>
#include <QPainter>
#include <QStyle>
#include <QTextLayout>
#include <cmath>

namespace ui::shell {

namespace {

constexpr int kHeightsKeptMax = 16;

/// Where `name` stands in `text` without being part of a longer word, or -1.
qsizetype indexOfName(const QString& text, const QString& name, qsizetype from) {
    const auto isOfWord = [&text](qsizetype at) {
        if (at < 0 || at >= text.size())
            return false;
        return text[at].script() == QChar::Script_Latin || text[at].isDigit() || text[at] == u'-' || text[at] == u'_';
    };
    qsizetype at = name.isEmpty() ? -1 : text.indexOf(name, from);
    while (at >= 0 && (isOfWord(at - 1) || isOfWord(at + name.size())))
        at = text.indexOf(name, at + 1);
    return at;
}

} // namespace

bool ClusterNames::Names::take(const QStringList& names) {
    if (std::exchange(all, names) == names)
        return false;
    shortNames = widgets::ShortNames(names);
    return true;
}

bool ClusterNames::follow(const models::session::ClusterSession& session) {
    QStringList topics = session.topics() ? session.topics()->names(false) : QStringList();
    topics.removeIf([](const QString& name) { return name.startsWith(u'_'); });
    QStringList groups;
    if (session.groups())
        for (const auto& group : session.groups()->groups)
            if (!group.isReplay)
                groups.append(group.id);
    const bool haveTopicsChanged = m_topics.take(topics);
    const bool haveGroupsChanged = m_groups.take(groups);
    return haveTopicsChanged || haveGroupsChanged;
}

QString ClusterNames::shortened(const QString& name) const {
    for (const Names* names : {&m_groups, &m_topics})
        if (names->all.contains(name))
            return names->shortNames.of(name);
    return name;
}

SentenceLabel::SentenceLabel(QWidget* parent)
    : PlainLabel({}, parent) {
    setWordWrap(true);
}

void SentenceLabel::set(const QString& sentence, const QStringList& names, const ClusterNames& shortener) {
    QString shown = sentence;
    QStringList shownNames;
    for (const QString& name : names) {
        shownNames.append(shortener.shortened(name));
        if (shownNames.last() != name)
            shown.replace(name, shownNames.last());
    }
    setToolTip(shown == sentence ? QString() : plainToolTip(models::format::inOrder(sentence)));
    shown = models::format::inOrder(shown);
    if (shown != m_shown || shownNames != m_shownNames) {
        m_shown = shown;
        m_shownNames = shownNames;
        m_heights.clear();
        updateGeometry();
        update();
    }
    setText(sentence);
}

void SentenceLabel::setQuiet(bool isQuiet) {
    if (std::exchange(m_isQuiet, isQuiet) == isQuiet)
        return;
    m_heights.clear();
    updateGeometry();
    update();
}

void SentenceLabel::setDoubt(const QString& reason, const QString& part) {
    if (m_doubt == nullptr)
        m_doubt = new widgets::Doubt(this);
    m_doubtReason = reason;
    m_doubtedPart = !part.isEmpty() && m_shown.contains(part) ? part : m_shown;
    placeDoubt();
}

void SentenceLabel::resizeEvent(QResizeEvent* event) {
    PlainLabel::resizeEvent(event);
    placeDoubt();
}

/// Of a part that wraps, the last line is marked.
void SentenceLabel::placeDoubt() {
    if (m_doubt == nullptr)
        return;
    if (m_doubtReason.isEmpty() || m_doubtedPart.isEmpty())
        return m_doubt->mark({}, {}, {});
    QTextLayout layout;
    const int top = (height() - layOut(layout, width())) / 2;
    const auto start = static_cast<int>(m_shown.indexOf(m_doubtedPart));
    const int end = start + static_cast<int>(m_doubtedPart.size());
    const QTextLine line = layout.lineForTextPosition(end - 1);
    const QRectF area(QPointF(line.cursorToX(std::max(start, line.textStart())), top + line.y()),
                      QPointF(line.cursorToX(end), top + line.y() + line.height()));
    m_doubt->mark(area.normalized().toAlignedRect(), m_doubtedPart, m_doubtReason);
}

int SentenceLabel::heightForWidth(int width) const {
    if (m_heights.size() > kHeightsKeptMax)
        m_heights.clear();
    if (!m_heights.contains(width)) {
        QTextLayout layout;
        m_heights.insert(width, layOut(layout, width));
    }
    return m_heights.value(width);
}

void SentenceLabel::changeEvent(QEvent* event) {
    m_heights.clear(); // The font or the theme may be another one.
    PlainLabel::changeEvent(event);
}

void SentenceLabel::paintEvent(QPaintEvent*) {
    QTextLayout layout;
    const int needed = layOut(layout, width());
    QPainter painter(this);
    painter.setPen(m_isQuiet ? theme::of(this).ink2 : theme::of(this).ink);
    layout.draw(&painter, QPoint(0, (height() - needed) / 2));
}

int SentenceLabel::layOut(QTextLayout& layout, int width) const {
    QTextCharFormat bold;
    bold.setFont(theme::of(this).font(theme::Face::Strong));
    QList<QTextLayout::FormatRange> ranges;
    qsizetype from = 0;
    for (const auto& name : m_isQuiet ? QStringList() : m_shownNames) {
        // The second name may be a part of the first, but a translation may also swap the two.
        qsizetype at = indexOfName(m_shown, name, from);
        if (at < 0)
            at = indexOfName(m_shown, name, 0);
        if (at < 0)
            continue;
        ranges.append({static_cast<int>(at), static_cast<int>(name.size()), bold});
        from = at + name.size();
    }
    QTextOption option(QStyle::visualAlignment(layoutDirection(), Qt::AlignLeading));
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    option.setTextDirection(layoutDirection());
    layout.setText(m_shown);
    layout.setFont(theme::of(this).font(theme::Face::Text));
    layout.setTextOption(option);
    layout.setFormats(ranges);
    double y = 0;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(std::max(1, width));
        line.setPosition({0, y});
        y += line.height();
    }
    layout.endLayout();
    return static_cast<int>(std::ceil(y));
}

} // namespace ui::shell
