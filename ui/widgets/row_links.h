#pragma once
// One click opens a row of a list whose rows lead to a page.

namespace ui::widgets {

class TableView;

/// A click on a row then emits rowActivated(), as Enter does. With Ctrl or Shift, and by dragging, it only selects.
/// A table with an inspector does not need this, because selecting a row fills the inspector.
void openRowsByClick(TableView* table);

} // namespace ui::widgets
