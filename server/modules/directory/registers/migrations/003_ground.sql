alter table registers.entry add column outline polygon;
create index entry_outline on registers.entry using gist (box(outline)) where latest and not gone and outline is not null;
create index entry_drawn on registers.entry (county) where latest and not gone and (outline is not null or answers ? 'spot');
comment on column registers.entry.outline is 'The answer `outline` in millionths of a degree, to find the grid in which a spot lies.';
