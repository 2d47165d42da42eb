alter table setup.installation add column brand_colour text check (brand_colour ~ '^#[0-9a-fA-F]{6}$');
comment on column setup.installation.brand_colour is 'The colour of headers and main buttons, as #rrggbb. Null: the default red.';
