create index order_number on partners.order (number);
