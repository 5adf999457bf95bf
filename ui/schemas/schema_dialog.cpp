#include "ui/schemas/schema_dialog.h"

#include "models/base/file_text.h"
#include "models/base/task.h"
#include "models/registry/schema_diff.h"
#include "models/registry/schema_edits.h"
#include "models/serdes/decode.h"
#include "ui/schemas/changes_view.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/code_editor.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QComboBox>
#include <QFile>
#include <QFileDialog>
#include <QFormLayout>
#include <QJsonDocument>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QScrollArea>
#include <QTimer>

namespace ui::schemas {

using models::registry::AddSchema;
using models::registry::SchemaDraft;
using namespace Qt::StringLiterals;

namespace {

constexpr int kDebounceMs = 350;
constexpr qint64 kFileMax = 1 << 20;

/// "shop.Address address-value 2" a line.
QList<models::registry::SchemaReference> referencesIn(const QString& text) {
    QList<models::registry::SchemaReference> all;
    for (const auto& line : text.split(u'\n')) {
        const QStringList words = line.simplified().split(u' ', Qt::SkipEmptyParts);
        if (words.size() == 3)
            all.append({words.at(0), words.at(1), words.at(2).toInt()});
    }
    return all;
}

QString referencesText(const QList<models::registry::SchemaReference>& references) {
    QStringList lines;
    for (const auto& each : references)
        lines.append(u"%1 %2 %3"_s.arg(each.name, each.subject, QString::number(each.version)));
    return lines.join(u'\n');
}

QList<widgets::TextProblem> jsonSyntaxProblems(const QByteArray& text) {
    QJsonParseError error{};
    QJsonDocument::fromJson('[' + text + ']', &error); // An Avro schema may be a bare string.
    if (error.error == QJsonParseError::NoError)
        return {};
    const auto position = static_cast<int>(QString::fromUtf8(text.left(std::max(0, error.offset - 2))).size());
    return {{position, 1, SchemaDialog::tr("This is not valid JSON:"), error.errorString() + u'.'}};
}

/// Marks the new Avro fields that older messages cannot fill, and offers to make each optional.
QList<widgets::TextProblem> missingDefaults(const models::registry::SchemaChanges& changes, const QByteArray& text) {
    QList<widgets::TextProblem> problems;
    for (const auto& change : changes.changes) {
        const auto edit =
            change.lacksDefault ? models::registry::makeOptional(text, *change.lacksDefault) : std::nullopt;
        if (!edit)
            continue;
        problems.append({.from = edit->begin,
                         .length = edit->end - edit->begin,
                         .headline = SchemaDialog::tr("%1 has no default.").arg(change.lacksDefault->name),
                         .advice = SchemaDialog::tr("Older messages lack it."),
                         .tone = theme::Tone::Warn,
                         .fixTitle = SchemaDialog::tr("Make it optional"),
                         .fix = {edit->begin, edit->end - edit->begin, edit->replacement}});
    }
    return problems;
}

} // namespace

QString recognizeSchemaType(const QString& schema) {
    static const QRegularExpression protobuf(
        uR"(^\s*((syntax|edition)\s*=|package\s+[\w.]+\s*;|(message|enum)\s+\w+\s*\{))"_s,
        QRegularExpression::MultilineOption);
    if (!schema.trimmed().startsWith(u'{'))
        return schema.contains(protobuf) ? u"PROTOBUF"_s : QString();
    const QJsonObject root = QJsonDocument::fromJson(schema.toUtf8()).object();
    if (root.contains(u"$schema") || root.contains(u"properties") || root[u"type"] == u"object"_s)
        return u"JSON"_s;
    return root.contains(u"fields") || root.contains(u"symbols") ? u"AVRO"_s : QString();
}

SchemaDialog::SchemaDialog(models::registry::SubjectCatalog* catalog, const Start& start, QWidget* near)
    : Dialog(start.subject.isEmpty() ? tr("New subject")
                                     : tr("New version of %1").arg(models::serdes::safeText(start.subject)),
             QString(), near)
    , m_catalog(catalog)
    , m_origin(start) {
    const QString& subject = start.subject;
    auto* form = widgets::formLayout();
    m_subject = new QLineEdit(subject, this);
    m_subject->setAccessibleName(tr("Subject"));
    m_subject->setPlaceholderText(u"orders-value"_s);
    m_subject->setToolTip(
        tr("For the values of the topic orders, serializers look for orders-value; for its keys, orders-key."));
    widgets::setMono(m_subject);
    form->addRow(tr("Subject"), m_subject);
    m_adder = makeFieldAdder();
    form->addRow(tr("New field"), m_adder);
    m_type = new QComboBox(this);
    m_type->setAccessibleName(tr("Format"));
    for (const auto& type : {u"AVRO"_s, u"PROTOBUF"_s, u"JSON"_s})
        m_type->addItem(models::registry::typeText(type), type);
    m_type->setCurrentIndex(std::max(0, m_type->findData(start.schema.type)));
    form->addRow(tr("Format"), m_type);
    m_text = new widgets::CodeEditor(widgets::Syntax::Json, this);
    m_text->setText(models::registry::readable(start.schema));
    m_text->setAccessibleName(tr("Schema"));
    m_text->setPlaceholderText(u"{\n  \"type\": \"record\",\n  \"name\": \"Order\",\n  \"fields\": [ … ]\n}"_s);
    m_text->setMinimumHeight(220);
    form->addRow(tr("Schema"), m_text);
    m_references = new QPlainTextEdit(this);
    m_references->setAccessibleName(tr("References"));
    m_references->setPlaceholderText(tr("Optional, such as %1").arg(u"shop.Address address-value 2"_s));
    m_references->setToolTip(tr("Schemas this one references, one per line: reference name, subject and version"));
    m_references->setTabChangesFocus(true);
    m_references->setFixedHeight(theme::scaled(this, 48));
    widgets::setMono(m_references);
    m_references->setPlainText(referencesText(start.schema.references));
    form->addRow(tr("References"), m_references);
    auto* editing = new QVBoxLayout;
    editing->addLayout(form, 1);
    auto* columns = new QHBoxLayout;
    columns->setSpacing(theme::kPad);
    columns->addLayout(editing, 5);
    body()->addLayout(columns, 1);
    m_verdict = new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary);
    m_verdict->setWordWrap(true);
    m_verdict->lines(3);
    auto* below = new QHBoxLayout;
    below->addWidget(m_verdict, 1);
    below->addWidget(new widgets::Button(widgets::localAction(this, tr("Open a file…"), [this] { openFile(); }),
                                         theme::ButtonKind::Quiet, this),
                     0, Qt::AlignVCenter);
    editing->addLayout(below);
    if (start.latest) {
        auto* card = new widgets::Card(
            tr("From version %1 to %2").arg(start.latest->version.version).arg(start.nextVersion), {}, this);
        auto* scroll = widgets::pageScroll(card);
        m_changes = new ChangesView(scroll);
        scroll->setWidget(m_changes);
        scroll->viewport()->setAutoFillBackground(false);
        m_changes->setAutoFillBackground(false);
        card->fill(scroll);
        columns->addWidget(card, 6);
    }
    setPanelSize(start.latest ? QSize(1240, 720) : QSize(760, 640));
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { cancel(); });
    m_do = addChoice(tr("Show the plan"), theme::ButtonKind::Primary, [this] {
        m_do->setEnabled(false);
        setEditable(false); // The plan is of what the form shows now.
        emit requested(wanted());
    });
    connect(this, &Dialog::resumed, this, [this] {
        setEditable(true);
        m_do->setEnabled(true);
    });
    m_timer = new QTimer(this);
    m_timer->setSingleShot(true);
    m_timer->setInterval(kDebounceMs);
    connect(m_timer, &QTimer::timeout, this, [this] { ask(); });
    connect(m_subject, &QLineEdit::textChanged, this, [this] { edited(); });
    connect(m_type, &QComboBox::currentIndexChanged, this, [this] { edited(); });
    connect(m_type, &QComboBox::activated, this, [this] { m_typeIsChosen = true; });
    connect(m_text, &widgets::CodeEditor::pasted, this, [this] { recognizeType(); });
    connect(m_text, &QPlainTextEdit::textChanged, this, [this] { edited(); });
    connect(m_references, &QPlainTextEdit::textChanged, this, [this] { edited(); });
    form->setRowVisible(m_subject, subject.isEmpty());
    form->setRowVisible(m_adder, !subject.isEmpty());
    m_start = wanted();
    edited();
}

QWidget* SchemaDialog::makeFieldAdder() {
    auto* adder = new QWidget(this);
    m_fieldName = new QLineEdit(adder);
    m_fieldName->setAccessibleName(tr("Name of the new field"));
    m_fieldName->setPlaceholderText(tr("Name"));
    widgets::setMono(m_fieldName);
    m_fieldName->setMinimumWidth(theme::scaled(this, 60));
    m_fieldType = new QComboBox(adder);
    m_fieldType->setAccessibleName(tr("Type of the new field"));
    m_fieldType->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_fieldType->setMinimumContentsLength(7);
    auto* add = widgets::localAction(this, tr("Add"), [this] { addField(); });
    add->setToolTip(tr("Adds an optional field to the schema below"));
    auto* row = new QHBoxLayout(adder);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(m_fieldName, 1);
    row->addWidget(m_fieldType);
    row->addWidget(new widgets::Button(add, theme::ButtonKind::Normal, adder));
    return adder;
}

void SchemaDialog::addField() {
    const auto edit = addOptionalField(SchemaDraft{wanted().schema.type, m_text->text().toUtf8(), {}},
                                       m_fieldName->text().trimmed(), m_fieldType->currentText());
    m_fieldName->setFocus();
    setProblem(edit ? QString() : edit.error().why);
    if (!edit)
        return;
    m_text->apply({edit->begin, edit->end - edit->begin, edit->replacement});
    m_text->moveCursor(QTextCursor::StartOfBlock); // The end of a long line would scroll the text sideways.
    m_text->centerCursor();
    m_fieldName->clear();
}

void SchemaDialog::setReaders(const SubjectReaders& readers) {
    if (m_changes != nullptr)
        m_changes->setReaders(readers);
}

AddSchema SchemaDialog::wanted() const {
    return {m_subject->text().trimmed(),
            {m_type->currentData().toString(), m_text->text().trimmed().toUtf8(),
             referencesIn(m_references->toPlainText())}};
}

void SchemaDialog::resume(const AddSchema& typed) {
    m_subject->setText(typed.subject);
    m_type->setCurrentIndex(m_type->findData(typed.schema.type));
    m_text->setText(QString::fromUtf8(typed.schema.text));
    m_references->setPlainText(referencesText(typed.schema.references));
}

void SchemaDialog::setEditable(bool on) {
    m_subject->setReadOnly(!on);
    m_type->setEnabled(on);
    m_adder->setEnabled(on);
    m_text->setReadOnly(!on);
    m_references->setReadOnly(!on);
}

void SchemaDialog::setRefused(const models::Error& error) {
    setEditable(true);
    m_do->setEnabled(true);
    m_verdict->setInk(theme::Ink::Bad);
    m_verdict->setText(shell::failureSentence(error));
}

void SchemaDialog::keyPressEvent(QKeyEvent* event) {
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (event->key() == Qt::Key_Escape)
        cancel();
    else if (isEnter && m_adder->isAncestorOf(focusWidget()) && !m_fieldName->text().isEmpty())
        addField();
    else
        Dialog::keyPressEvent(event);
}

void SchemaDialog::cancel() {
    const auto typed = wanted().schema;
    if (typed.text == m_start.schema.text && typed.references == m_start.schema.references)
        return dismiss();
    auto* question = new Dialog(tr("Discard this schema?"), tr("It has not been registered."), this);
    connect(this, &QObject::destroyed, question, &QObject::deleteLater);
    question->addChoice(tr("Discard"), theme::ButtonKind::Normal, [this, question] {
        question->dismiss();
        emit discarded();
        dismiss();
    });
    question->addChoice(tr("Keep editing"), theme::ButtonKind::Primary, [question] { question->dismiss(); });
    question->open();
}

void SchemaDialog::recognizeType() {
    if (const int index = m_type->findData(recognizeSchemaType(m_text->text())); index >= 0)
        m_type->setCurrentIndex(index);
}

void SchemaDialog::edited() {
    m_text->setSyntax(m_type->currentData() == u"PROTOBUF"_s ? widgets::Syntax::Protobuf : widgets::Syntax::Json);
    if (const auto types = models::registry::simpleTypesOf(m_type->currentData().toString());
        m_fieldType->itemText(1) != types.at(1)) {
        m_fieldType->clear();
        m_fieldType->addItems(types);
    }
    setProblem({});
    ++m_asked;
    m_do->setEnabled(false);
    const auto change = wanted();
    m_verdict->setInk(theme::Ink::Secondary);
    if (change.subject.isEmpty() || change.schema.text.isEmpty()) {
        m_verdict->setText(change.subject.isEmpty() ? tr("Enter a subject.") : tr("Enter or open a schema."));
        m_text->setProblems({});
        m_timer->stop();
        if (m_changes != nullptr)
            m_changes->showRemark({});
        return;
    }
    m_verdict->setText(tr("Checking…"));
    m_timer->start();
}

void SchemaDialog::ask() {
    if (!m_typeIsChosen)
        recognizeType();
    m_timer->stop();
    const auto change = wanted();
    m_text->setProblems(m_text->syntax() == widgets::Syntax::Json ? jsonSyntaxProblems(m_text->text().toUtf8())
                                                                  : QList<widgets::TextProblem>());
    // The fixes need positions in the editor's text, so it is not trimmed.
    const models::registry::SchemaVersion draft{
        change.subject,
        m_origin.nextVersion,
        0,
        {change.schema.type, m_text->text().toUtf8(), change.schema.references}};
    // The card must not show the verdict on an earlier text while a slow registry checks this one.
    if (isUnchanged())
        m_changes->showRemark(tr("Edit the schema to see what the change does to readers."));
    else if (m_changes != nullptr && hasOtherReferences())
        m_changes->showRemark(tr("Checking…"));
    else if (m_changes != nullptr)
        compare(draft, m_origin.latest->references);
    m_catalog->review(draft, this, [this, asked = m_asked](const models::registry::DraftReview& review) {
        if (asked == m_asked)
            showReview(review);
    });
}

bool SchemaDialog::isUnchanged() const {
    return m_origin.latest && wanted().schema == m_start.schema && m_origin.schema == m_origin.latest->version.schema;
}

bool SchemaDialog::hasOtherReferences() const {
    return wanted().schema.references != m_origin.latest->version.schema.references;
}

void SchemaDialog::showReview(const models::registry::DraftReview& review) {
    const bool isAccepted = review.refusals && review.refusals->isEmpty();
    m_do->setEnabled(isAccepted && !isUnchanged());
    m_verdict->setInk(isAccepted ? theme::Ink::Good : theme::Ink::Bad);
    if (isUnchanged())
        return m_verdict->setText({});
    if (!review.refusals)
        m_verdict->setText(shell::failureSentence(review.refusals.error()));
    else if (isAccepted)
        m_verdict->setText(tr("The registry would accept it."));
    else
        m_verdict->setText(tr("The registry would refuse it: %1").arg(review.refusals->join(u'\n')));
    if (m_changes == nullptr || !hasOtherReferences())
        return;
    if (review.parsed->tree)
        compare(review.parsed->version, review.parsed->references);
    else
        showUnparsed(*review.parsed);
}

void SchemaDialog::showUnparsed(const models::registry::ParsedSchema& broken) {
    m_changes->showRemark(tr("Samsa cannot tell which readers this breaks, because it cannot parse version %1: %2")
                              .arg(QString::number(broken.version.version), broken.problem));
}

void SchemaDialog::compare(const models::registry::SchemaVersion& draft,
                           const QList<models::serdes::SchemaText>& references) {
    const auto latest = m_origin.latest;
    if (!latest->tree)
        return showUnparsed(*latest);
    using Comparison = std::pair<models::registry::ParsedSchemaPointer, models::registry::SchemaChanges>;
    models::task::run(
        this,
        [latest, draft, references] {
            const auto parsed = parseVersion(draft, references);
            return Comparison(parsed, parsed->tree ? models::registry::compareVersions(*latest->tree, *parsed->tree)
                                                   : models::registry::SchemaChanges());
        },
        [this, latest, asked = m_asked](const Comparison& comparison) {
            const auto& [parsed, changes] = comparison;
            if (asked != m_asked)
                return;
            if (!parsed->tree)
                return showUnparsed(*parsed);
            m_changes->showChanges(changes, latest->version.version, m_origin.nextVersion, m_origin.level, true);
            m_text->setProblems(missingDefaults(changes, parsed->version.schema.text));
        });
}

void SchemaDialog::openFile() {
    const QString path = QFileDialog::getOpenFileName(this, tr("Open a schema"), {},
                                                      tr("Schemas (*.avsc *.proto *.json);;All files (*)"));
    if (path.isEmpty())
        return;
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly) || file.size() > kFileMax) {
        m_verdict->setInk(theme::Ink::Bad);
        m_verdict->setText(file.isOpen() ? tr("%1 is larger than 1 MB, too large for a registry.").arg(path)
                                         : tr("%1 cannot be read: %2").arg(path, file.errorString()));
        return;
    }
    const auto text = models::decodeFile(file.readAll(), path);
    if (!text) {
        m_verdict->setInk(theme::Ink::Bad);
        m_verdict->setText(tr("%1 cannot be read: %2").arg(path, text.error().why));
        return;
    }
    m_type->setCurrentIndex(path.endsWith(u".proto") ? 1 : path.endsWith(u".avsc") ? 0 : m_type->currentIndex());
    m_text->replaceText(*text);
    recognizeType();
}

} // namespace ui::schemas
