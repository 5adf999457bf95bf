#pragma once
// Opens the manual at a subject, which is the kind of a page or one of those below. ui/manual/places.cpp knows where
// each subject is explained.

#include "ui/shell/location.h"

namespace ui::widgets {
class Dialog;
} // namespace ui::widgets

namespace ui::shell {

class MainWindow;

inline const QString kManualPage = QStringLiteral("manual");
inline const QString kManualSubjectKey = QStringLiteral("about"); ///< The key of a view that asks for a subject.
inline const QString kDecoderProgramSubject = QStringLiteral("decoder-program");
inline const QString kLanguagesSubject = QStringLiteral("languages");

Location manualAbout(const QString& subject);

/// Shows a place of the manual in the tab that has the manual, or else in a new one.
void showManual(MainWindow& window, const Location& place);

/// Gives the dialog a Help button and the key F1. Call it before the other choices are added. While the user reads, the
/// dialog waits with all that was entered, and it returns with its tab.
void linkToManual(widgets::Dialog* dialog, const QString& subject);

} // namespace ui::shell
