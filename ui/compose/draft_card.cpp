#include "ui/compose/draft_card.h"

#include "ui/compose/compose_fields.h"
#include "ui/compose/composer.h"
#include "ui/compose/entry_list.h"
#include "ui/compose/headers_form.h"
#include "ui/compose/options_form.h"
#include "ui/compose/part_editor.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"

#include <QStackedWidget>

namespace ui::compose {

using models::compose::Problem;

namespace {

constexpr int kPlaceholdersWidth = 264;

DraftCard::Tab tabOf(const Problem& problem) {
    switch (problem.place) {
    case Problem::Place::Value:
        return DraftCard::ValueTab;
    case Problem::Place::Key:
        return DraftCard::KeyTab;
    case Problem::Place::Header:
        return DraftCard::HeadersTab;
    case Problem::Place::Options:
        break;
    }
    return DraftCard::OptionsTab;
}

QVBoxLayout* tightColumn(QWidget* widget) {
    auto* column = new QVBoxLayout(widget);
    column->setContentsMargins({});
    column->setSpacing(0);
    return column;
}

} // namespace

DraftCard::DraftCard(Composer* composer, QAction* fill, QAction* format, QWidget* parent)
    : Card(parent)
    , m_composer(composer)
    , m_tabs(new NotedTabs(this))
    , m_format(new LabeledChoice({}, 112, theme::Face::Text, this)) {
    setAccessibleName(tr("Draft"));
    m_tabs->setAccessibleName(tr("Parts of the message"));
    for (const QString& title : {tr("Value"), tr("Key"), tr("Headers"), tr("Options"), tr("Templates")})
        m_tabs->addTab(title);
    m_tabs->setTabVisible(LibraryTab, false);
    auto* top = cardHead(this);
    top->setContentsMargins(4, 0, 4, 0);
    top->setSpacing(4);
    top->addWidget(m_tabs);
    top->addStretch(1);
    m_editorButtons.append(m_format);
    for (auto* action : {fill, format})
        m_editorButtons.append((new widgets::Button(action, theme::ButtonKind::Quiet, this))->small());
    for (auto* widget : std::as_const(m_editorButtons))
        top->addWidget(widget);
    body()->addWidget(widgets::hairline(this));

    m_pages = new QStackedWidget(this);
    m_value = new PartEditor(composer, false, m_pages);
    auto* keyPage = new QWidget(m_pages);
    m_keySource = new LabeledChoice(tr("Take from"), 300, theme::Face::Mono, keyPage);
    m_keySource->setAccessibleName(tr("Source of the key"));
    m_key = new PartEditor(composer, true, keyPage);
    auto* sourceRow = new QHBoxLayout;
    sourceRow->setContentsMargins(12, theme::kGap, 12, 4);
    sourceRow->addWidget(m_keySource);
    sourceRow->addStretch(1);
    auto* keyColumn = tightColumn(keyPage);
    keyColumn->addLayout(sourceRow);
    keyColumn->addWidget(m_key, 1);
    m_headers = new HeadersForm(composer, m_pages);
    auto* options = new OptionsForm(composer, m_pages);
    m_libraryPage = new QWidget(m_pages);
    tightColumn(m_libraryPage)->setContentsMargins(theme::kGap, theme::kGap, theme::kGap, 4);
    for (QWidget* page : std::initializer_list<QWidget*>{m_value, keyPage, m_headers, options, m_libraryPage})
        m_pages->addWidget(page);
    m_placeholders = makePlaceholders();
    auto* middle = new QHBoxLayout;
    middle->setSpacing(0);
    middle->addWidget(m_pages, 1);
    middle->addWidget(m_placeholders);
    body()->addLayout(middle, 1);

    m_changes = new widgets::PlainLabel({}, this, theme::Face::Mono);
    m_changes->setAccessibleName(tr("Changes to the message"));
    m_changes->setWordWrap(true);
    auto* foot = new QHBoxLayout;
    foot->setContentsMargins(12, 0, 12, 0);
    foot->addWidget(m_changes);
    body()->addLayout(foot);

    connect(m_tabs, &QTabBar::currentChanged, this, [this](int index) {
        m_pages->setCurrentIndex(index);
        refresh();
        emit tabChanged();
    });
    connect(m_format, &QComboBox::activated, this, [this](int index) { chooseFormat(m_formats.at(index)); });
    connect(m_keySource, &QComboBox::activated, this, [this](int index) {
        m_composer->edit([field = index > 0 ? m_keySource->itemText(index) : QString()](Draft& draft) {
            draft.key.field = field;
            if (!field.isEmpty() && draft.key.format != PartFormat::Schema)
                draft.key.format = PartFormat::Text;
        });
    });
    connect(composer, &Composer::changed, this, [this] { refresh(); });
    refresh();
}

QWidget* DraftCard::makePlaceholders() {
    auto* side = new QWidget(this);
    side->setFixedWidth(kPlaceholdersWidth);
    auto* line = new QFrame(side);
    line->setFrameShape(QFrame::VLine);
    line->setFixedWidth(1);
    auto* title = new QHBoxLayout;
    title->setContentsMargins(12, 10, 12, 5);
    title->setSpacing(theme::kGap);
    title->addWidget(new widgets::PlainLabel(tr("Placeholders"), side, theme::Face::Strong));
    title->addWidget(
        (new widgets::PlainLabel(tr("type {{ to insert one"), side, theme::Face::Small, theme::Ink::Secondary))
            ->shrinkable(),
        1);
    auto* list = new EntryList(tr("Placeholders"), {}, side);
    QList<ListEntry> entries;
    for (const auto& placeholder : models::compose::placeholders())
        entries.append({.title = placeholder.example,
                        .detail = placeholder.description,
                        .id = entries.size(),
                        .isPlaceholder = true});
    list->setEntries(entries);
    list->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    connect(list, &EntryList::chosen, this, [this, entries](qint64 index) { insertPlaceholder(entries[index].title); });
    auto* column = new QVBoxLayout;
    column->addLayout(title);
    column->addWidget(list, 1);
    auto* row = new QHBoxLayout(side);
    row->setContentsMargins({});
    row->setSpacing(0);
    row->addWidget(line);
    row->addLayout(column, 1);
    return side;
}

void DraftCard::insertPlaceholder(const QString& example) {
    const QTextCursor cursor = editor()->textCursor();
    editor()->apply({cursor.selectionStart(), cursor.selectionEnd() - cursor.selectionStart(), example});
    editor()->setFocus();
}

DraftCard::Tab DraftCard::tab() const {
    return static_cast<Tab>(m_tabs->currentIndex());
}

void DraftCard::showTab(Tab tab) {
    m_tabs->setCurrentIndex(tab);
}

PartEditor* DraftCard::editor() const {
    return tab() == KeyTab ? m_key : m_value;
}

void DraftCard::focusEditor() {
    if (tab() != KeyTab)
        showTab(ValueTab);
    editor()->setFocus();
}

void DraftCard::showProblem(const Problem& problem) {
    showTab(tabOf(problem));
    if (tab() == HeadersTab)
        m_headers->focusHeader(problem.header);
    else if (tab() == OptionsTab)
        m_pages->currentWidget()->setFocus();
    else
        editor()->goToNextProblem();
}

void DraftCard::setLibrary(QWidget* library) {
    if (library != nullptr)
        m_libraryPage->layout()->addWidget(library);
    else if (tab() == LibraryTab)
        showTab(ValueTab);
    m_tabs->setTabVisible(LibraryTab, library != nullptr);
    m_tabs->updateGeometry();
}

void DraftCard::setRoom(bool showsPlaceholders, int changesShown) {
    m_showsPlaceholders = showsPlaceholders;
    m_changesShown = changesShown;
    refresh();
}

void DraftCard::chooseFormat(PartFormat format) {
    const bool ofKey = tab() == KeyTab;
    if (format == PartFormat::Schema)
        return m_composer->chooseSchema(ofKey, m_composer->draft().part(ofKey).schema);
    m_composer->edit([ofKey, format](Draft& draft) {
        draft.part(ofKey).format = format;
        if (format != PartFormat::Text)
            draft.part(ofKey).field.clear();
    });
}

void DraftCard::refresh() {
    const auto& draft = m_composer->draft();
    const bool showsEditor = tab() == ValueTab || tab() == KeyTab;
    for (auto* widget : std::as_const(m_editorButtons))
        widget->setVisible(showsEditor);
    m_placeholders->setVisible(showsEditor && m_showsPlaceholders);

    const auto isWrong = [this](Tab tab) {
        return std::ranges::any_of(m_composer->check().problems, [tab](const Problem& problem) {
            return !problem.isWarning && problem.place != Problem::Place::Options && tabOf(problem) == tab;
        });
    };
    const auto noteOf = [](const DraftPart& part) {
        return part.format == PartFormat::Null ? tr("null")
               : part.field.isEmpty()          ? part.text.left(40).simplified()
                                               : part.field;
    };
    m_tabs->setNote(ValueTab, draft.value.format == PartFormat::Null ? tr("tombstone") : QString(), isWrong(ValueTab));
    m_tabs->setNote(KeyTab, noteOf(draft.key), isWrong(KeyTab));
    m_tabs->setNote(HeadersTab, draft.headers.isEmpty() ? QString() : QString::number(draft.headers.size()),
                    isWrong(HeadersTab));
    m_tabs->setNote(OptionsTab, m_composer->current().timestamp.trimmed().isEmpty() ? QString() : tr("timestamp"),
                    !m_composer->timestampProblem().isEmpty());
    refreshFormats();
    refreshKeySource();
    refreshChanges();
}

void DraftCard::refreshFormats() {
    const bool ofKey = tab() == KeyTab;
    const auto& part = m_composer->draft().part(ofKey);
    m_formats = {PartFormat::Text, PartFormat::Base64, PartFormat::Null};
    QStringList titles{tr("Text"), tr("Base64"), tr("Null")};
    if (part.format == PartFormat::Schema || !m_composer->subjects().isEmpty()) {
        m_formats.append(PartFormat::Schema);
        titles.append(tr("Schema"));
    }
    if (part.format == PartFormat::Edited || !part.original.isEmpty()) {
        m_formats.append(PartFormat::Edited);
        titles.append(tr("As it was"));
    }
    m_format->setAccessibleName(ofKey ? tr("Key format") : tr("Value format"));
    m_format->setChoices(titles, m_formats.indexOf(part.format));
}

void DraftCard::refreshKeySource() {
    const auto& key = m_composer->draft().key;
    const QString field = key.format == PartFormat::Null ? QString() : key.field;
    QStringList sources = m_composer->check().keyFields;
    if (!field.isEmpty() && !sources.contains(field))
        sources.prepend(field);
    const qsizetype chosen = sources.indexOf(field) + 1;
    sources.prepend(tr("The text below"));
    m_keySource->setChoices(sources, chosen);
}

void DraftCard::refreshChanges() {
    const auto& changes = m_composer->check().changes;
    m_changes->setVisible(changes.has_value());
    if (!changes) {
        m_changes->setText({});
        return;
    }
    QStringList lines = changes->mid(0, m_changesShown);
    if (const auto more = static_cast<int>(changes->size() - lines.size()); more > 0)
        lines.append(tr("and %n more", nullptr, more));
    m_changes->setInk(lines.isEmpty() || !m_composer->isChecked() ? theme::Ink::Secondary : theme::Ink::Primary);
    m_changes->setText(lines.isEmpty() ? tr("No changes yet") : lines.join(u'\n'));
}

} // namespace ui::compose
