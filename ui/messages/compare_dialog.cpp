#include "ui/messages/compare_dialog.h"

#include "models/base/format.h"
#include "models/base/snapshot_table_model.h"
#include "models/base/task.h"
#include "models/serdes/envelope.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/table_view.h"

#include <QApplication>
#include <QClipboard>
#include <QCoreApplication>
#include <QPlainTextEdit>
#include <QTextDocument>
#include <QVBoxLayout>

namespace ui::messages {

using models::messages::ComparedLine;
using models::messages::Comparison;
using models::messages::PinnedMessage;
using State = ComparedLine::State;
namespace format = models::format;

namespace {

struct ComparisonText {
    Q_DECLARE_TR_FUNCTIONS(Comparison)
};

enum Shown { Differences, Everything };
constexpr QSize kPanel(1060, 620);
constexpr int kFieldWidth = 220, kSideWidth = 300, kStateWidth = 110;
constexpr int kTextLines = 4;
constexpr int kNameLength = 27;

QString stateText(State state) {
    switch (state) {
    case State::Same: return {};
    case State::Differs:
        return ComparisonText::tr("differs");
    case State::LeftOnly:
        return ComparisonText::tr("left only");
    case State::RightOnly:
        return ComparisonText::tr("right only");
    }
    return {};
}

/// A stack trace takes one row. Selecting the row shows all of it.
QString firstLine(const QString& text) {
    const auto lines = static_cast<int>(text.count(u'\n')) + 1;
    return lines == 1 ? text
                      : ComparisonText::tr("%1 … %n line(s)", nullptr, lines).arg(text.left(text.indexOf(u'\n')));
}

struct Row {
    int index = 0;
    ComparedLine line;
    bool operator==(const Row&) const = default;
};

/// The lines of a comparison, in their order.
class Rows : public models::SnapshotTableModel<Row> {
public:
    enum ColumnIndex { FieldColumn, LeftColumn, RightColumn, StateColumn };
    Rows(const QString& left, const QString& right, QObject* parent)
        : SnapshotTableModel({{QStringLiteral("field"), ComparisonText::tr("Field")},
                              {QStringLiteral("left"), left},
                              {QStringLiteral("right"), right},
                              {QStringLiteral("state"), ComparisonText::tr("Difference")}},
                             parent) {
        setCellFunction(cellOf);
    }

protected:
    QString keyOf(const Row& row) const override { return QString::number(row.index); }

private:
    static QVariant cellOf(const Row& row, int column, int role) {
        const auto& line = row.line;
        if (role == models::SortRole)
            return row.index; // fields make sense in their order only
        if (role == models::StateRole)
            return line.state == State::Same ? QStringLiteral("same") : QStringLiteral("differs");
        if (role == Qt::ToolTipRole && column == FieldColumn)
            return line.path;
        if (role == Qt::AccessibleTextRole && column == FieldColumn)
            return line.path;
        if (role != Qt::DisplayRole)
            return {};
        switch (column) {
        case FieldColumn: return QString(qsizetype(line.depth) * 3, QChar(0x00A0)) + line.name;
        case LeftColumn:
            return firstLine(line.left);
        case RightColumn:
            return firstLine(line.right);
        case StateColumn: return line.group && line.state == State::Differs ? QString() : stateText(line.state);
        default: return {};
        }
    }
};

QString summary(const Comparison& comparison, const PinnedMessage& left, const PinnedMessage& right) {
    QStringList sentences;
    if (left.record.mask || right.record.mask)
        sentences << ComparisonText::tr("The messages are compared after masking, so masked fields may differ unseen.");
    if (comparison.identical)
        sentences << ComparisonText::tr("The messages are identical.");
    else if (comparison.equal())
        sentences << (comparison.cut
                          ? ComparisonText::tr("The first %1 (%2 lines) are the same. The rest differs.")
                                .arg(format::bytes(models::messages::kComparedBytesMax),
                                     format::count(models::messages::kComparedLinesMax))
                          : ComparisonText::tr("Same fields and values. Only their order or spacing differs."));
    else {
        QStringList parts;
        if (comparison.differing > 0)
            parts << ComparisonText::tr("%n field(s) differ", nullptr, comparison.differing);
        if (comparison.leftOnly > 0)
            parts << ComparisonText::tr("%n left only", nullptr, comparison.leftOnly);
        if (comparison.rightOnly > 0)
            parts << ComparisonText::tr("%n right only", nullptr, comparison.rightOnly);
        parts << ComparisonText::tr("%n the same", nullptr, comparison.same);
        sentences << parts.join(QStringLiteral(", ")) + u'.';
        if (comparison.cut)
            sentences << ComparisonText::tr("Compared the first %1 (%2 lines) of each.")
                             .arg(format::bytes(models::messages::kComparedBytesMax),
                                  format::count(models::messages::kComparedLinesMax));
    }
    const qint64 before = left.record.timestampMs, after = right.record.timestampMs;
    if (before >= 0 && after >= 0)
        sentences
            << (before == after ? ComparisonText::tr("Same timestamp.")
                : before < after
                    ? ComparisonText::tr("The message on the right is %1 later.").arg(format::duration(after - before))
                    : ComparisonText::tr("The message on the right is %1 earlier.")
                          .arg(format::duration(before - after)));
    return sentences.join(QLatin1Char(' '));
}

/// A text in full, with the stretch in which it differs from the other one.
constexpr qsizetype kSideMax = 20'000; ///< characters of one side

class SideText : public QPlainTextEdit {
public:
    explicit SideText(const QString& name, QWidget* parent) : QPlainTextEdit(parent) {
        setReadOnly(true);
        setTabChangesFocus(true);
        setAccessibleName(name);
        widgets::setMono(this);
        setFixedHeight(QFontMetrics(theme::of(this).font(theme::Face::Mono)).lineSpacing() * kTextLines + 18);
    }
    /// Of a long text the part where it begins to differ: a line of megabytes takes minutes to lay out.
    void show(const QString& whole, const models::messages::DiffRange& at, bool differs) {
        const qsizetype from =
            whole.size() <= kSideMax ? 0 : std::clamp<qsizetype>(at.first - kSideMax / 4, 0, whole.size() - kSideMax);
        const qsizetype after = std::max<qsizetype>(0, whole.size() - from - kSideMax);
        const QString text = whole.mid(from, kSideMax);
        const models::messages::DiffRange stretch{at.first - from, std::max<qsizetype>(0, at.sameAtEnd - after)};
        setToolTip(from > 0 || after > 0 ? ComparisonText::tr("Characters %1 to %2 of %3")
                                               .arg(format::count(from + 1), format::count(from + text.size()),
                                                    format::count(whole.size()))
                                         : QString());
        setPlainText(text);
        QList<QTextEdit::ExtraSelection> marks;
        if (differs && text.size() > stretch.first + stretch.sameAtEnd) {
            QTextEdit::ExtraSelection mark;
            mark.cursor = textCursor();
            mark.cursor.setPosition(static_cast<int>(stretch.first));
            mark.cursor.setPosition(static_cast<int>(text.size() - stretch.sameAtEnd), QTextCursor::KeepAnchor);
            const auto& theme = theme::of(this);
            mark.format.setBackground(theme.toneBg(theme::Tone::Warn));
            mark.format.setForeground(theme.toneInk(theme::Tone::Warn));
            marks.append(mark);
        }
        setExtraSelections(marks);
        moveCursor(QTextCursor::Start);
        if (!marks.isEmpty()) {
            auto cursor = textCursor();
            cursor.setPosition(static_cast<int>(stretch.first));
            setTextCursor(cursor);
        }
    }
};

/// Both ends of a long name: what tells topics apart stands at either.
QString inShort(const QString& name) {
    return name.size() <= kNameLength ? name : name.left(kNameLength * 2 / 3) + QChar(0x2026) + name.right(kNameLength / 3);
}

/// Where a message is, in as much room as a column has: the other side must be seen beside it.
QString headerOf(const PinnedMessage& message, const PinnedMessage& other) {
    PinnedMessage brief{message};
    brief.topic = inShort(message.topic);
    brief.clusterName = inShort(message.clusterName);
    // The topic is left out where both sides have the same.
    return message.topic == other.topic && message.clusterKey == other.clusterKey
               ? ComparisonText::tr("Partition %1, offset %2")
                     .arg(message.record.partition)
                     .arg(format::count(message.record.offset))
               : nameOf(brief, other);
}

/// The object name of a comparison's dialog, and of the object that waits while it is computed.
constexpr QLatin1String kComparisonName("comparison");

QObject* pendingComparison(QWidget* near) {
    auto* pending = new QObject(near);
    pending->setObjectName(kComparisonName);
    return pending;
}

void endPending(QObject* pending) {
    pending->setObjectName(QString());
    pending->deleteLater();
}

struct Captions {
    QString title, summary;
    QString leftName, rightName;
    QString leftHeader, rightHeader; ///< short enough for a column
};

void open(const Captions& captions, const Comparison& comparison, QWidget* near) {
    const QString leftName = captions.leftName, rightName = captions.rightName;
    auto* dialog = new widgets::Dialog(captions.title, captions.summary, near);
    dialog->setObjectName(kComparisonName);
    dialog->setPanelSize(kPanel);
    auto* choice =
        new widgets::SegmentedChoice({ComparisonText::tr("Differences"), ComparisonText::tr("All fields")}, dialog);
    choice->setAccessibleName(ComparisonText::tr("Fields to show"));
    dialog->body()->addWidget(choice, 0, Qt::AlignLeft);

    auto* table = new widgets::TableView(dialog);
    auto* rows = new Rows(captions.leftHeader, captions.rightHeader, table);
    table->setAccessibleName(ComparisonText::tr("Fields of both messages"));
    table->setSource(rows);
    table->setSortingEnabled(false);
    table->setCellStyle([](const QModelIndex& index) {
        widgets::CellStyle look;
        const bool same = index.data(models::StateRole).toString() == u"same";
        if (index.column() == Rows::StateColumn)
            look.ink = theme::Ink::Warn;
        else
            look.face = theme::Face::Mono;
        if (same && index.column() != Rows::FieldColumn && index.column() != Rows::StateColumn)
            look.ink = theme::Ink::Secondary;
        return look;
    });
    table->setEmptyText(ComparisonText::tr("No differences."));
    table->setInitialWidths({{QStringLiteral("field"), kFieldWidth}, {QStringLiteral("left"), kSideWidth}, {QStringLiteral("state"), kStateWidth}}, QStringLiteral("right"));
    table->setNarrow({{QStringLiteral("field"), 140}, {QStringLiteral("left"), 180}}, {});
    dialog->body()->addWidget(table, 1);

    auto* sides = new QHBoxLayout;
    sides->setSpacing(theme::kGap);
    const auto side = [&](const QString& name) {
        auto* text = new SideText(name, dialog);
        sides->addWidget(text, 1);
        return text;
    };
    auto* leftText = side(leftName);
    auto* rightText = side(rightName);
    dialog->body()->addLayout(sides);

    const auto fill = [rows, comparison](int shown) {
        QList<Row> all;
        const auto& lines = comparison.lines;
        for (int i = 0; i < lines.size(); ++i) {
            bool wanted = shown == Everything || lines[i].state != State::Same;
            // A group stands over what differs in it.
            for (qsizetype below = i + 1; !wanted && lines[i].group && below < lines.size() && lines[below].depth > lines[i].depth; ++below)
                wanted = lines[below].state != State::Same;
            if (wanted)
                all.append({i, lines[i]});
        }
        rows->setRows(all);
    };
    QObject::connect(choice, &widgets::SegmentedChoice::chosen, dialog, fill);
    const auto showLine = [comparison, leftText, rightText](const QString& key) {
        bool known = false;
        const int at = key.toInt(&known);
        const ComparedLine line = known && at < comparison.lines.size() ? comparison.lines[at] : ComparedLine();
        const auto stretch = models::messages::differingRange(line.left, line.right);
        leftText->show(line.left, stretch, line.state == State::Differs || line.state == State::LeftOnly);
        rightText->show(line.right, stretch, line.state == State::Differs || line.state == State::RightOnly);
    };
    QObject::connect(table, &widgets::TableView::currentKeyChanged, dialog, showLine);
    // Where everything is the same, an empty table would say little.
    choice->setCurrent(comparison.equal() ? Everything : Differences);
    fill(choice->current());
    for (int i = 0; i < rows->rowCount(); ++i)
        if (!rows->rowAt(i).line.group) {
            table->selectKey(rows->keyAt(i));
            break;
        }
    const QString text = models::messages::differencesAsText(comparison);
    auto* copy = dialog->addChoice(
        ComparisonText::tr("Copy the differences"), theme::ButtonKind::Normal, [text, leftName, rightName] {
            QApplication::clipboard()->setText(QStringLiteral("--- %1\n+++ %2\n").arg(leftName, rightName) + text);
        });
    copy->setEnabled(!text.isEmpty());
    dialog->addChoice(ComparisonText::tr("Close"), theme::ButtonKind::Primary, [dialog] { dialog->dismiss(); });
    dialog->open();
    table->setFocus();
}

} // namespace

QString nameOf(const PinnedMessage& message, const PinnedMessage& other) {
    const QString name = ComparisonText::tr("%1, partition %2, offset %3")
                             .arg(format::inOrder(message.topic))
                             .arg(message.record.partition)
                             .arg(format::count(message.record.offset));
    return message.clusterKey == other.clusterKey
               ? name
               : ComparisonText::tr("%1 of %2", "message, cluster").arg(name, message.clusterName);
}

void showComparison(const PinnedMessage& left, const PinnedMessage& right, QWidget* near) {
    auto* pending = pendingComparison(near);
    models::task::run(
        pending,
        [left, right] { return models::messages::compare(left.record, right.record, left.decoders, right.decoders); },
        [left, right, near, pending](const Comparison& comparison) {
            endPending(pending);
            open({ComparisonText::tr("Compare messages"), summary(comparison, left, right), nameOf(left, right),
                  nameOf(right, left), headerOf(left, right), headerOf(right, left)},
                 comparison, near);
        });
}

void showChange(const std::shared_ptr<const models::serdes::Reading>& value, QWidget* near) {
    const auto found = value ? models::serdes::changeEventOf(value->root) : std::nullopt;
    if (!found)
        return;
    auto* pending = pendingComparison(near);
    models::task::run(
        pending,
        // The event points into `value`.
        [value, change = *found] {
            return models::messages::compareFields(change.before, change.after, ComparisonText::tr("row"));
        },
        [value, change = *found, near, pending](const Comparison& comparison) {
            endPending(pending);
            const QString text =
                change.before == nullptr ? ComparisonText::tr("The event has no earlier state of the row.")
                : change.after == nullptr
                    ? ComparisonText::tr("The event has no later state of the row.")
                    : ComparisonText::tr("%n field(s) changed.", nullptr,
                                         comparison.differing + comparison.leftOnly + comparison.rightOnly);
            const QString before = ComparisonText::tr("Before"), after = ComparisonText::tr("After");
            open({change.title, text, before, after, before, after}, comparison, near);
        });
}

bool closeComparisons(QWidget* near) {
    const auto all = near->window()->findChildren<QObject*>(kComparisonName);
    for (auto* each : all) {
        each->setObjectName(QString());
        if (auto* dialog = qobject_cast<widgets::Dialog*>(each))
            dialog->dismiss();
        else
            delete each;
    }
    return !all.isEmpty();
}

} // namespace ui::messages
