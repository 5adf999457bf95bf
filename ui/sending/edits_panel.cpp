#include "ui/sending/edits_panel.h"

#include "models/base/format.h"
#include "models/base/future_then.h"
#include "models/base/snapshot_table_model.h"
#include "models/replay/edits.h"
#include "ui/sending/form_parts.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/table_view.h"

#include <QComboBox>
#include <QLineEdit>
#include <QTimer>
#include <QVBoxLayout>

namespace ui::sending {

using models::replay::Edit;
using models::replay::EditPreview;
using Kind = Edit::Kind;
namespace format = models::format;

namespace {
constexpr int kPreviewDelayMs = 500;
constexpr int kTableHeight = 190;

struct Row {
    int index = 0;
    QString message, path, before, after;
    bool bad = false;
    bool operator==(const Row&) const = default;
};
} // namespace

class EditsPanel::Rows : public models::SnapshotTableModel<Row> {
public:
    explicit Rows(QObject* parent)
        : SnapshotTableModel({{QStringLiteral("message"), EditsPanel::tr("Message")},
                              {QStringLiteral("field"), EditsPanel::tr("Field")},
                              {QStringLiteral("before"), EditsPanel::tr("Before")},
                              {QStringLiteral("after"), EditsPanel::tr("After")}},
                             parent) {
        setCellFunction([](const Row& row, int column, int role) -> QVariant {
            if (role == models::SortRole)
                return row.index;
            if (role == models::StateRole)
                return row.bad ? QStringLiteral("error") : QString();
            if (role != Qt::DisplayRole && role != Qt::ToolTipRole)
                return {};
            return column == 0 ? row.message : column == 1 ? row.path : column == 2 ? row.before : row.after;
        });
    }

protected:
    QString keyOf(const Row& row) const override { return QString::number(row.index); }
};

EditsPanel::EditsPanel(QWidget* parent)
    : QWidget(parent) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(theme::kGap);
    m_lineRows = new QVBoxLayout;
    m_lineRows->setSpacing(theme::kGap);
    column->addLayout(m_lineRows);
    auto* add = widgets::localAction(this, tr("Add a change"), [this] {
        addLine();
        m_lines.last().place->setFocus();
    });
    add->setToolTip(tr("Change a field, the key or a header of every message"));
    auto* addButton = (new widgets::Button(add, theme::ButtonKind::Normal, this))->small();
    column->addWidget(addButton, 0, Qt::AlignLeft);
    setFocusProxy(addButton);
    m_note = new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary);
    m_note->setAccessibleName(tr("About the preview"));
    m_note->setWordWrap(true);
    column->addWidget(m_note);
    m_table = new widgets::TableView(this);
    m_table->setAccessibleName(tr("Preview of the changes"));
    m_rows = new Rows(m_table);
    m_table->setSource(m_rows);
    m_table->setSortingEnabled(false);
    m_table->setCellStyle([](const QModelIndex& index) {
        widgets::CellStyle look;
        if (index.column() > 0)
            look.face = theme::Face::Mono;
        if (index.column() == 2)
            look.ink = theme::Ink::Secondary;
        if (index.data(models::StateRole).toString() == u"error" && index.column() == 3)
            look.ink = theme::Ink::Bad;
        return look;
    });
    m_table->setInitialWidths(
        {{QStringLiteral("message"), 170}, {QStringLiteral("field"), 170}, {QStringLiteral("before"), 100}},
        QStringLiteral("after"));
    m_table->setNarrow(
        {{QStringLiteral("message"), 170}, {QStringLiteral("field"), 130}, {QStringLiteral("after"), 150}},
        {QStringLiteral("message")});
    m_table->setFixedHeight(kTableHeight);
    column->addWidget(m_table);
    m_timer = new QTimer(this);
    m_timer->setSingleShot(true);
    m_timer->setInterval(kPreviewDelayMs);
    connect(m_timer, &QTimer::timeout, this, [this] { preview(); });
    m_table->hide();
    m_note->hide();
}

void EditsPanel::addLine() {
    auto* row = new QWidget(this);
    auto* line = new QHBoxLayout(row);
    line->setContentsMargins({});
    line->setSpacing(theme::kGap);
    Line made{row, new QComboBox(row), new QLineEdit(row), new QLineEdit(row), new QLineEdit(row)};
    made.kind->addItem(tr("Set"), static_cast<int>(Kind::Set));
    made.kind->addItem(tr("Remove"), static_cast<int>(Kind::Remove));
    made.kind->addItem(tr("Replace"), static_cast<int>(Kind::Replace));
    made.kind->addItem(tr("Compute"), static_cast<int>(Kind::Compute));
    made.kind->setAccessibleName(tr("Kind of change"));
    made.place->setAccessibleName(tr("Path"));
    made.place->setPlaceholderText(tr("value.amount"));
    made.place->setToolTip(tr("As in conditions: value.amount, value.lines[*].sku, key, headers.source, timestamp"));
    offerNames(made.place, m_fields);
    made.text->setAccessibleName(tr("New value"));
    made.with->setAccessibleName(tr("Replacement"));
    made.with->setPlaceholderText(tr("new text"));
    line->addWidget(made.kind);
    line->addWidget(made.place, 3);
    line->addWidget(made.text, 2);
    line->addWidget(made.with, 2);
    auto* remove = widgets::localAction(row, tr("Discard"), [this, row] {
        m_lines.removeIf([row](const Line& each) { return each.row == row; });
        row->deleteLater();
        refresh();
        emit changed();
    });
    line->addWidget((new widgets::Button(remove, theme::ButtonKind::Quiet, row))->small());
    for (auto* field : {made.place, made.text, made.with}) {
        widgets::setMono(field);
        connect(field, &QLineEdit::textChanged, this, [this] {
            refresh();
            emit changed();
        });
    }
    connect(made.kind, &QComboBox::currentIndexChanged, this, [this, made] {
        fit(made);
        refresh();
        emit changed();
    });
    m_lineRows->addWidget(row);
    tabBefore(row, focusProxy());
    m_lines.append(made);
    fit(made);
    refresh();
    emit changed();
}

void EditsPanel::fit(const Line& line) {
    const auto kind = static_cast<Kind>(line.kind->currentData().toInt());
    line.text->setVisible(kind != Kind::Remove);
    line.with->setVisible(kind == Kind::Replace);
    line.text->setPlaceholderText(kind == Kind::Replace ? tr("old text") : tr("12.5"));
    if (kind == Kind::Compute)
        line.text->setPlaceholderText(tr("SQL, such as amount * 100"));
}

QList<Edit> EditsPanel::edits() const {
    QList<Edit> all;
    for (const auto& line : m_lines)
        if (const QString place = line.place->text().trimmed(); !place.isEmpty()) {
            const auto kind = static_cast<Kind>(line.kind->currentData().toInt());
            all.append({kind, place, kind == Kind::Remove ? QString() : line.text->text(),
                        kind == Kind::Replace ? line.with->text() : QString()});
        }
    return all;
}

QString EditsPanel::problem() const {
    for (const auto& line : m_lines) {
        const bool empty = line.place->text().trimmed().isEmpty();
        if (empty && (!line.text->text().isEmpty() || !line.with->text().isEmpty()))
            return tr("Enter the path to change, for example value.amount.");
    }
    for (const auto& edit : edits()) {
        if (edit.kind == Kind::Set && edit.text.isEmpty())
            return tr("Enter a value for %1. For an empty string, enter \"\".").arg(edit.place);
        if (const auto fine = models::replay::check(edit); !fine)
            return tr("%1: %2.").arg(edit.place, fine.error().why);
    }
    return {};
}

void EditsPanel::setEdits(const QList<Edit>& edits) {
    const QSignalBlocker quiet(this);
    for (const auto& line : std::exchange(m_lines, {})) {
        line.row->hide();
        line.row->deleteLater();
    }
    for (const auto& edit : edits) {
        addLine();
        const Line line = m_lines.last();
        line.kind->setCurrentIndex(line.kind->findData(static_cast<int>(edit.kind)));
        line.place->setText(edit.place);
        line.text->setText(edit.text);
        line.with->setText(edit.with);
    }
    refresh();
}

void EditsPanel::setFields(const QStringList& fields) {
    m_fields = fields;
    for (const auto& line : std::as_const(m_lines))
        offerNames(line.place, fields);
    refresh(); // The messages can be read now.
}

void EditsPanel::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

void EditsPanel::setPreview(std::function<std::optional<models::replay::Order>()> order) {
    m_order = std::move(order);
}

void EditsPanel::refresh() {
    ++m_request;
    // There as long as there is a line: what stands below does not move while somebody types.
    m_table->setVisible(!m_lines.isEmpty());
    m_note->setVisible(!m_lines.isEmpty());
    if (!edits().isEmpty() && problem().isEmpty() && isVisible())
        m_timer->start();
    else
        m_timer->stop();
    m_rows->setRows({}); // They showed other messages or other changes.
    m_note->setInk(theme::Ink::Secondary);
    m_note->setText(tr("The first messages are shown here as they will be sent."));
}

void EditsPanel::preview() {
    const auto order = m_order ? m_order() : std::nullopt;
    if (!order)
        return;
    m_note->setInk(theme::Ink::Secondary);
    m_note->setText(tr("Reading the first messages…"));
    models::task::then(models::replay::previewOf(*order), this,
                       [this, number = ++m_request](const models::Result<EditPreview>& editPreview) {
                           if (number != m_request)
                               return;
                           if (editPreview)
                               return showEditPreview(*editPreview);
                           m_rows->setRows({});
                           m_note->setInk(theme::Ink::Bad);
                           m_note->setText(shell::whatFailed(editPreview.error()));
                       });
}

void EditsPanel::showEditPreview(const EditPreview& editPreview) {
    QList<Row> rows;
    int problems = 0;
    for (const auto& example : editPreview.examples) {
        const QString message = example.title();
        const auto add = [&](const QString& path, const QString& before, const QString& after, bool bad) {
            rows.append({static_cast<int>(rows.size()), message, path, before, after, bad});
        };
        for (const auto& change : example.changes)
            add(change.path, change.before, change.after.isEmpty() ? tr("removed") : change.after, false);
        if (!example.problem.isEmpty())
            add({}, {}, example.problem, true);
        else if (example.changes.isEmpty())
            add({}, {}, tr("no change"), false);
        problems += example.problem.isEmpty() ? 0 : 1;
    }
    m_rows->setRows(rows);
    QStringList sentences;
    if (editPreview.examples.isEmpty())
        sentences << tr("There are no messages.");
    else if (problems > 0)
        sentences << tr("%n message(s) cannot be changed like this.", nullptr, problems);
    else
        sentences << (editPreview.all
                          ? tr("Preview of %n message(s).", nullptr, static_cast<int>(editPreview.looked))
                          : tr("Preview of the first %n message(s).", nullptr, static_cast<int>(editPreview.looked)));
    for (const auto& place : editPreview.missed)
        sentences << tr("None of them has %1.").arg(place);
    for (auto it = editPreview.added.cbegin(); it != editPreview.added.cend(); ++it)
        sentences << tr("%1 is new: these messages do not have it yet.").arg(it.key());
    sentences << editPreview.unchecked;
    const bool warns = problems > 0 || !editPreview.unchecked.isEmpty() || !editPreview.missed.isEmpty() ||
                       !editPreview.added.isEmpty();
    m_note->setInk(warns ? theme::Ink::Warn : theme::Ink::Secondary);
    m_note->setText(sentences.join(u' '));
}

} // namespace ui::sending
