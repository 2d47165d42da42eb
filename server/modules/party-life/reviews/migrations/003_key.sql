comment on column reviews.box.key_sealed is 'Opens this box in the memory of its keeper, and nothing else; goes when it is counted.';
