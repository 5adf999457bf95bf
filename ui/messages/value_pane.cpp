#include "ui/messages/value_pane.h"

#include "models/base/file_writer.h"
#include "models/base/format.h"
#include "ui/theme/theme.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"
#include "ui/widgets/many.h"

#include <QAction>
#include <QClipboard>
#include <QFileDialog>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QPlainTextEdit>
#include <QScrollBar>

namespace ui::messages {

namespace format = models::format;
namespace serdes = models::serdes;

namespace {
constexpr qsizetype kPart = 200'000; ///< characters, and lines: laid out in a few milliseconds
constexpr int kPartLines = 4000;

QString written(const QString& path, const QByteArray& bytes) {
    const auto saved = models::writeFile(path, bytes);
    return saved ? ValuePane::tr("Saved to %1").arg(path)
                 : ValuePane::tr("Could not write %1: %2").arg(path, saved.error().why);
}
} // namespace

ValuePane::ValuePane(QWidget* parent)
    : QWidget(parent) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    m_edit = new QPlainTextEdit(this);
    m_edit->setReadOnly(true);
    m_edit->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard); // It shows a cursor.
    m_edit->setFrameShape(QFrame::NoFrame);
    m_edit->setUndoRedoEnabled(false);
    m_edit->setAccessibleName(tr("Value as text"));
    column->addWidget(m_edit, 1);
    m_footer = new QWidget(this);
    auto* lines = new QVBoxLayout(m_footer);
    lines->setContentsMargins(0, theme::kGap, 0, 0);
    lines->setSpacing(2);
    auto* foot = new widgets::FlowLayout(0);
    m_note = (new widgets::PlainLabel({}, m_footer, theme::Face::Small, theme::Ink::Secondary))->shrinkable();
    lines->addWidget(m_note);
    lines->addLayout(foot);
    m_earlier = widgets::localAction(this, tr("Show earlier"), [this] { earlier(); });
    m_more = widgets::localAction(this, tr("Show more"), [this] { more(); });
    for (auto* action : {m_earlier, m_more, widgets::localAction(this, tr("Copy all"), [this] { copyAll(); }),
                         widgets::localAction(this, tr("Save value…"), [this] { save(); })})
        foot->addWidget((new widgets::Button(action, theme::ButtonKind::Quiet, m_footer))->small());
    column->addWidget(m_footer);
    m_footer->hide();
    // Who reads to the end of a part reads on.
    connect(m_edit->verticalScrollBar(), &QScrollBar::valueChanged, this, [this](int value) {
        if (value > 0 && value == m_edit->verticalScrollBar()->maximum() && m_shown < m_value.text.size())
            QMetaObject::invokeMethod(this, [this] { more(); }, Qt::QueuedConnection);
    });
}

void ValuePane::show(const QByteArray& bytes, serdes::Format format) {
    show(bytes, [bytes, format] { return serdes::valueText(bytes, format); }, true);
}

void ValuePane::show(const QByteArray& bytes, std::function<serdes::ValueText()> read, bool atOnce) {
    m_edit->setFont(theme::of(this).font(theme::Face::Mono));
    m_bytes = bytes;
    m_finding.drop(); // a place in the text before
    if (bytes.size() > Latest::kAtOnceMax) {
        m_value = {};
        m_from = m_shown = 0;
        m_edit->clear();
        m_more->setVisible(false);
        m_earlier->setVisible(false);
        m_note->setText(tr("Decoding %1…").arg(format::bytes(bytes.size())));
        m_footer->show();
    }
    m_latest.run<serdes::ValueText>(this, atOnce ? bytes.size() : std::max(bytes.size(), Latest::kAtOnceMax + 1),
                                    std::move(read), [this](const serdes::ValueText& value) {
                                        m_finding.drop();
                                        m_value = value;
                                        showFrom(0);
                                    });
}

/// Each line is laid out by itself: many short ones cost as much as a few long ones.
qsizetype ValuePane::endOfPart(qsizetype from) const {
    const qsizetype end = serdes::endOfPart(m_value.text, from, kPart);
    qsizetype at = from;
    for (int lines = 0; lines < kPartLines; ++lines) {
        const qsizetype line = m_value.text.indexOf(u'\n', at);
        if (line < 0 || line >= end - 1)
            return end;
        at = line + 1;
    }
    return at;
}

void ValuePane::showFrom(qsizetype from) {
    m_from = from;
    m_shown = endOfPart(from);
    m_edit->setPlainText(m_from == 0 && m_shown == m_value.text.size() ? m_value.text
                                                                       : m_value.text.mid(m_from, m_shown - m_from));
    tell();
}

void ValuePane::more() {
    if (m_shown >= m_value.text.size())
        return;
    const qsizetype end = endOfPart(m_shown);
    const int place = m_edit->verticalScrollBar()->value();
    QTextCursor cursor(m_edit->document());
    cursor.movePosition(QTextCursor::End);
    cursor.insertText(m_value.text.mid(m_shown, end - m_shown));
    m_edit->verticalScrollBar()->setValue(place);
    m_shown = end;
    tell();
}

void ValuePane::earlier() {
    const qsizetype line = m_from < kPart ? -1 : m_value.text.lastIndexOf(u'\n', m_from - kPart);
    const qsizetype before = m_from;
    showFrom(line + 1);
    QTextCursor cursor(m_edit->document());
    cursor.setPosition(static_cast<int>(std::min(before, m_shown) - m_from));
    m_edit->setTextCursor(cursor);
}

void ValuePane::find(const QString& words, bool backwards, std::function<void(bool found)> done) {
    const QTextCursor cursor = m_edit->textCursor();
    const qsizetype at = m_from + (backwards ? cursor.selectionStart() - 1 : cursor.selectionEnd());
    m_finding.run<qsizetype>(
        this, m_value.text.size(),
        [text = m_value.text, words, backwards, at] {
            const qsizetype next = !backwards ? text.indexOf(words, at, Qt::CaseInsensitive)
                                   : at < 0   ? -1
                                              : text.lastIndexOf(words, at, Qt::CaseInsensitive);
            return next >= 0   ? next
                   : backwards ? text.lastIndexOf(words, -1, Qt::CaseInsensitive)
                               : text.indexOf(words, 0, Qt::CaseInsensitive);
        },
        [this, length = words.size(), done = std::move(done)](qsizetype found) {
            if (found >= 0) {
                if (found < m_from || found + length > m_shown) {
                    const qsizetype line = found < kPart / 4 ? -1 : m_value.text.lastIndexOf(u'\n', found - kPart / 4);
                    showFrom(line + 1);
                    while (m_shown < found + length) // lines so short that the place is not in this part
                        more();
                }
                QTextCursor chosen(m_edit->document());
                chosen.setPosition(static_cast<int>(found - m_from));
                chosen.setPosition(static_cast<int>(found - m_from + length), QTextCursor::KeepAnchor);
                m_edit->setTextCursor(chosen);
                m_edit->centerCursor();
            }
            done(found >= 0);
        });
}

void ValuePane::copyAll() {
    // Long lines were broken to be shown; a copy has them whole.
    const bool asIs =
        m_value.longLines > 0 && (m_value.format == serdes::Format::Text || m_value.format == serdes::Format::Json ||
                                  m_value.format == serdes::Format::Xml);
    m_copying.run<QString>(
        this, m_bytes.size(),
        [asIs, bytes = m_bytes, text = m_value.text] { return asIs ? serdes::safeText(bytes, true) : text; },
        [this](const QString& text) {
            QGuiApplication::clipboard()->setText(text);
            m_note->setText(
                tr("Copied %1 character(s)", nullptr, widgets::many(text.size())).arg(format::count(text.size())));
        });
}

void ValuePane::tell() {
    const bool all = m_shown == m_value.text.size();
    QStringList notes;
    if (m_from > 0)
        notes << tr("showing characters %1 to %2 of %3")
                     .arg(format::count(m_from + 1), format::count(m_shown), format::count(m_value.text.size()));
    else if (!all)
        notes << tr("showing %1 of %2 characters").arg(format::count(m_shown), format::count(m_value.text.size()));
    if (m_value.bytesShown < m_bytes.size())
        notes << tr("showing the first %1 of %2").arg(format::bytes(m_value.bytesShown), format::bytes(m_bytes.size()));
    if (m_value.longLines > 0)
        notes << tr("lines over %1 characters are wrapped", nullptr).arg(format::count(serdes::kLineMax));
    m_note->setText(notes.join(QStringLiteral(" · ")));
    m_more->setVisible(!all);
    m_earlier->setVisible(m_from > 0);
    m_footer->setVisible(!notes.isEmpty());
}

void ValuePane::save() {
    const QByteArray bytes = m_bytes; // of the message that was seen when it was asked for
    const QString path = QFileDialog::getSaveFileName(this, tr("Save value"), QStringLiteral("value"));
    if (path.isEmpty())
        return;
    m_note->setText(tr("Saving…"));
    m_saving.run<QString>(
        this, Latest::kAtOnceMax + 1, [path, bytes] { return written(path, bytes); },
        [this](const QString& told) { m_note->setText(told); });
}

} // namespace ui::messages
